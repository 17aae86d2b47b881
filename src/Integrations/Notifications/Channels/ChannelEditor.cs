using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;
using Microsoft.Data.Sqlite;

namespace Jarvis.Integrations.Notifications;

/// <summary>The form of a channel, with the channel's ID and type.</summary>
internal sealed record ChannelEdit(long Id, NotificationChannel Kind, ChannelRequest Form);

/// <summary>Adds, updates and removes channels. A save sends no message; users test a channel separately.</summary>
internal sealed class ChannelEditor(
    ConnectionStore<ChannelSettings> store,
    Documents<ChannelStatus> statuses,
    NotificationOutbox outbox,
    ReferenceService references,
    EventLog events
) : ConnectionEditor<ChannelEdit, ChannelSettings, ChannelTestResult>(store, events)
{
    private const int MaxChannels = 32;
    private const int MaxValueLength = 1_000;

    public static ApiError NotFound(string id) => ApiError.NotFound("CHANNEL_UNKNOWN", $"No channel has the ID {id}.");

    public Task<long> ReserveIdAsync(CancellationToken cancellationToken) =>
        Store.Documents.Db.WriteAsync(Store.Documents.NextId, cancellationToken);

    protected override ApiError? CheckEditable(string id) => Store.FindIntact(id) is null ? NotFound(id) : null;

    protected override Result<ChannelSettings, ApiError> ReadSettings(ChannelEdit request, ChannelSettings? previous)
    {
        var (id, kind, form) = request;
        if (previous is null && Store.List().Count >= MaxChannels)
        {
            return ApiError.Conflict(
                "TOO_MANY_CHANNELS",
                $"The limit of {MaxChannels} channels has been reached. Remove one first."
            );
        }

        var name = form.Name.Trim();
        if (name.Length == 0 || name.Any(char.IsControl))
        {
            return ApiError.BadRequest("CHANNEL_NAME", "Enter a channel name without line breaks.");
        }

        var fieldIds = kind.Fields.Select(field => field.Id).ToList();
        if (form.Values.Keys.FirstOrDefault(key => !fieldIds.Contains(key)) is { } unknownField)
        {
            return InvalidValues(
                $"{kind.Title} has no field {PlainText.Shown(unknownField, 40)}. Valid fields: {string.Join(", ", fieldIds)}."
            );
        }

        Dictionary<string, string> values = [];
        foreach (var field in kind.Fields.Where(field => !field.Secret))
        {
            if ((FindValue(form, field.Id) ?? field.Choices?[0]) is { } value)
            {
                values[field.Id] = value;
            }
        }

        return new ChannelSettings(id, kind.Kind, name, values);
    }

    protected override Result<string?, ApiError> ReadSecret(ChannelEdit request, string name) =>
        new(value: FindValue(request.Form, name) ?? (request.Form.Forget.Contains(name) ? "" : null));

    protected override ApiError CreateSecretError(string detail) => ApiError.BadRequest("CHANNEL_SECRET", detail);

    protected override ApiError? Validate(Draft draft)
    {
        var channel = draft.Settings;
        var others = Store.List().Select(connection => connection.Settings).Where(other => other.Id != channel.Id);
        if (others.Any(other => other.Name.Equals(channel.Name, StringComparison.OrdinalIgnoreCase)))
        {
            return ApiError.Conflict(
                "CHANNEL_EXISTS",
                $"A channel named {channel.Name} already exists. Choose another name."
            );
        }

        var kind = draft.Request.Kind;
        var values = new StoredChannel(draft.Connection, null).GetValues();
        var fieldError = kind
            .Fields.Select(field => GetError(field, values[field.Id]))
            .OfType<string>()
            .FirstOrDefault();
        return (fieldError ?? kind.Validate(values)) is { } error ? InvalidValues(error) : null;
    }

    protected override bool NeedsTest(Draft draft) => false;

    protected override Task<Result<ChannelTestResult, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException("Saving a channel sends no message.");

    protected override void OnWrite(SqliteConnection database, SavedChange change)
    {
        if (change.Current is null)
        {
            statuses.Delete(database, change.Id);
        }
    }

    protected override ConnectionEvent Describe(SavedChange change, string actor)
    {
        if (change.Current is not { Settings.Name: var name })
        {
            return new(
                "notification.channel-removed",
                $"Removed the notification channel {change.Previous!.Settings.Name}."
            );
        }

        return change.Previous is null
            ? new("notification.channel-added", $"Added the notification channel {name}.")
            : new("notification.channel-changed", $"Updated the notification channel {name}.");
    }

    protected override async Task ActivateAsync(SavedChange change)
    {
        if (change.Previous?.Settings is not { } previous)
        {
            return;
        }

        if (change.Current is null)
        {
            await outbox.RemoveChannelAsync(previous.Id, CancellationToken.None);
            await references.ReleaseAsync(ReferenceKind.Channel, previous.Name);
        }
        else
        {
            await outbox.RetryNowAsync(previous.Id, CancellationToken.None);
        }
    }

    private static string? FindValue(ChannelRequest form, string id) =>
        form.Values.GetValueOrDefault(id)?.Trim() is { Length: > 0 } value ? value : null;

    private static string? GetError(ChannelField field, string value)
    {
        if (value.Length == 0)
        {
            var example = field.Example is null ? "" : $", for example {field.Example}";
            return field.Optional ? null : $"{field.Label} is required{example}.";
        }

        if (value.Length > MaxValueLength || value.Any(char.IsControl))
        {
            return $"{field.Label} must be one line of at most {MaxValueLength} characters.";
        }

        return field.Choices?.Contains(value) is false
            ? $"{field.Label} must be one of: {string.Join(", ", field.Choices)}."
            : null;
    }

    private static ApiError InvalidValues(string detail) => ApiError.BadRequest("CHANNEL_VALUES", detail);
}
