using System.Net;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Integrations.Home;

/// <summary>Validates the exposed entities, their limits and the residents.</summary>
internal static class HomeSettingsValidator
{
    private static readonly string[] DomainsWithDedicatedTools = ["climate", "lock"];

    public static ApiError? Validate(HomeSettings settings) =>
        GetError(settings) is { } error ? ApiError.BadRequest("HOME_SETTINGS", error) : null;

    private static string? GetError(HomeSettings settings)
    {
        // JSON deserialization can set non-nullable properties to null.
        if (
            settings is not { Entities: not null, Domains: not null, Presence.People: not null }
            || settings.Entities.Contains(null)
            || settings.Domains.Contains(null)
            || settings.Presence.People.Contains(null)
        )
        {
            return "Entities, domains, presence and people may be omitted, but must not be null or contain null.";
        }

        // Two forms that are each within the limits can exceed them together.
        if (
            settings.Entities.Count > HomeSettings.MaxEntities
            || settings.Presence.People.Count > PresenceSettings.MaxPeople
        )
        {
            return $"Enter at most {HomeSettings.MaxEntities} entities and {PresenceSettings.MaxPeople} people.";
        }

        if (settings.LeastTemperature >= settings.MostTemperature)
        {
            return "The minimum temperature must be below the maximum.";
        }

        if (settings.Entities.FirstOrDefault(e => !IsValidEntityId(e.Id)) is { } invalid)
        {
            return $"{PlainText.Shown(invalid.Id, 60)} is not a valid entity ID, such as light.kitchen.";
        }

        if (
            settings.Entities.GroupBy(e => e.Id, StringComparer.Ordinal).FirstOrDefault(g => g.Count() > 1) is
            { } duplicateId
        )
        {
            return $"{duplicateId.Key} is listed twice.";
        }

        if (
            settings.Entities.FirstOrDefault(e => e.Name.Trim().Length == 0 || e.Name != PlainText.Shown(e.Name, 60)) is
            { } badName
        )
        {
            return $"{badName.Id} needs a single-line name.";
        }

        if (
            settings
                .Entities.GroupBy(e => e.Name.Trim(), StringComparer.OrdinalIgnoreCase)
                .FirstOrDefault(g => g.Count() > 1) is
            { } duplicateName
        )
        {
            return $"Two entities are named {duplicateName.Key}. Each needs a unique name, because commands refer to it by name.";
        }

        if (
            settings.Domains.FirstOrDefault(d =>
                d.Length is 0 or > 64 || !d.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_')
            ) is
            { } domain
        )
        {
            return $"'{PlainText.Shown(domain, 60)}' is not a valid domain, such as media_player.";
        }

        if (settings.Domains.FirstOrDefault(DomainsWithDedicatedTools.Contains) is { } reserved)
        {
            return $"The {reserved} domain has dedicated tools that verify the result, so it cannot be enabled for "
                + $"generic service calls.";
        }

        return GetError(settings.Presence);
    }

    private static string? GetError(PresenceSettings presence)
    {
        if (
            presence
                .People.GroupBy(p => p.Name.Trim(), StringComparer.OrdinalIgnoreCase)
                .FirstOrDefault(g => g.Count() > 1) is
            { } duplicateName
        )
        {
            return $"Two people are named {PlainText.Shown(duplicateName.Key, 40)}. Each needs a unique name.";
        }

        foreach (var person in presence.People)
        {
            var name = PlainText.Shown(person.Name, 40);
            if (person.Name.Trim().Length == 0 || person.Name != name)
            {
                return "Each person needs a single-line name.";
            }

            if (person.Entity is null && person.Phone is null)
            {
                return $"{name} has no presence source. Choose a Home Assistant person or device_tracker entity, or "
                    + $"enter a phone's IP address.";
            }

            if (
                person.Entity is { } id
                && (
                    !IsValidEntityId(id)
                    || !id.StartsWith("person.", StringComparison.Ordinal)
                        && !id.StartsWith("device_tracker.", StringComparison.Ordinal)
                )
            )
            {
                return $"{PlainText.Shown(id, 60)} cannot report the presence of {name}. Use person.NAME or device_tracker.NAME.";
            }

            if (
                person.Phone is { } phone
                && (!IPAddress.TryParse(phone, out var address) || address.ToString() != phone)
            )
            {
                return $"{PlainText.Shown(phone, 45)} is not a valid IP address, such as 192.168.1.20.";
            }
        }

        return presence.People.Any(p => p.Phone is not null) && (presence.Node is null || presence.Cluster is null)
            ? "Choose the node that checks its network for phones."
            : null;
    }

    private static bool IsValidEntityId(string id) =>
        id.Split('.') is [{ Length: > 0 } domain, { Length: > 0 } name]
        && (domain + name).All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c is '_');
}
