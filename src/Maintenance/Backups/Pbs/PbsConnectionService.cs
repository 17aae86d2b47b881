using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>Validates, tests and records changes to the connections, one at a time.</summary>
internal sealed partial class PbsConnectionService(PbsRegistry registry, PbsConnectionTester tester, EventLog events)
{
    [Limit("Connected backup servers")]
    public const int MaxServers = 16;
    private const int MaxKeyLength = 28;
    private readonly EditLock _lock = new();

    public static ApiError Unknown(string key) =>
        ApiError.NotFound("PBS_UNKNOWN", $"No backup server has the key '{key}'.");

    /// <summary>Changes the connection with this key, or adds a connection if the key is null.</summary>
    public async Task<Result<PbsConnection, ApiError>> SaveAsync(
        string? key,
        PbsServerRequest request,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var resolved = await tester.ResolveAsync(request.Address, cancellationToken);
        if (resolved.Value is not { } address)
        {
            return resolved.Error!;
        }

        using var editing = await _lock.AcquireAsync(cancellationToken);
        var all = await registry.ListAsync(cancellationToken);
        var current = all.FirstOrDefault(c => c.Settings.Key == key);
        var others = all.Where(c => c != current).Select(c => c.Settings).ToList();
        var name = string.IsNullOrWhiteSpace(request.Name) ? address.Host : request.Name.Trim();
        var settings = new PbsConnectionSettings(
            key ?? CreateKey(name, others),
            name,
            address,
            request.Fingerprint,
            request.MayBeOffline
        );
        if (((key is null ? null : ValidateKey(key, all)) ?? Validate(settings, others)) is { } invalid)
        {
            return invalid;
        }

        var storedToken = ExternalAddress.HasSameOrigin(current?.Settings.Address, address) ? current?.Token : null;
        var parsed =
            string.IsNullOrWhiteSpace(request.Token) && storedToken is not null
                ? storedToken
                : PbsConnectionTester.ParseToken(request.Token ?? "");
        if (parsed.Value is not { } token)
        {
            return parsed.Error!;
        }

        // A server that is powered off can still be renamed, or marked as one that may be offline.
        var isSameConnection = token == storedToken && settings.Fingerprint == current?.Settings.Fingerprint;
        if (!isSameConnection && await tester.TestAsync(settings, token, cancellationToken) is { } error)
        {
            return error;
        }

        try
        {
            var connection = await registry.SaveAsync(settings, token, cancellationToken);
            var (type, verb) = key is null ? ("pbs.added", "added") : ("pbs.changed", "changed");
            events.PostUserEvent(
                type,
                Severity.Info,
                actor,
                $"{actor} {verb} the backup server {name} ({address.Authority})."
            );
            return connection;
        }
        catch (SecretUnavailableException e)
        {
            return ApiError.Unavailable("SECRET_UNAVAILABLE", $"Cannot store the API token. {e.Message}");
        }
    }

    public async Task<ApiError?> RemoveAsync(string key, string actor, CancellationToken cancellationToken)
    {
        using var editing = await _lock.AcquireAsync(cancellationToken);
        var all = await registry.ListAsync(cancellationToken);
        if (ValidateKey(key, all) is { } error)
        {
            return error;
        }

        await registry.RemoveAsync(key, cancellationToken);
        var name = all.First(c => c.Settings.Key == key).Settings.Name;
        events.PostUserEvent("pbs.removed", Severity.Info, actor, $"{actor} removed the backup server {name}.");
        return null;
    }

    private static ApiError? ValidateKey(string key, IReadOnlyList<PbsConnection> all)
    {
        if (!all.Any(c => c.Settings.Key == key))
        {
            return Unknown(key);
        }

        return key == PbsRegistry.DemoKey
            ? ApiError.Conflict("PBS_SIMULATED", "The simulated backup server is part of the demo cluster.")
            : null;
    }

    private static ApiError? Validate(PbsConnectionSettings settings, List<PbsConnectionSettings> others)
    {
        if (settings.Name.Any(char.IsControl))
        {
            return ApiError.BadRequest("PBS_NAME", "The name must be one line of text.");
        }

        if (others.Count(other => other.Key != PbsRegistry.DemoKey) >= MaxServers)
        {
            return ApiError.Conflict("PBS_LIMIT", $"Jarvis monitors at most {MaxServers} backup servers.");
        }

        var duplicate = others.Find(other =>
            other.Address == settings.Address || other.Name.Equals(settings.Name, StringComparison.OrdinalIgnoreCase)
        );
        return duplicate is null
            ? null
            : ApiError.Conflict("PBS_EXISTS", $"The backup server {duplicate.Name} already has this name or address.");
    }

    private static string CreateKey(string name, List<PbsConnectionSettings> others)
    {
        var slug = KeySeparators().Replace(name.ToLowerInvariant(), "-").Trim('-');
        slug = slug.Length == 0 ? "pbs" : slug[..Math.Min(slug.Length, MaxKeyLength)].TrimEnd('-');
        var key = slug;
        for (var number = 2; key == PbsRegistry.DemoKey || others.Any(other => other.Key == key); number++)
        {
            key = string.Create(CultureInfo.InvariantCulture, $"{slug}-{number}");
        }

        return key;
    }

    [GeneratedRegex("[^a-z0-9]+")]
    private static partial Regex KeySeparators();
}
