using System.Globalization;
using System.Text.RegularExpressions;
using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Backups;

/// <summary>A form, with its resolved address.</summary>
internal sealed record PbsServerForm(PbsServerRequest Values, Uri Address);

/// <summary>Tests and changes the connections to backup servers.</summary>
internal sealed partial class PbsEditor(
    ConnectionStore<PbsConnectionSettings> store,
    PbsRegistry registry,
    PbsConnectionTester tester,
    EventLog events
) : ConnectionEditor<PbsServerForm, PbsConnectionSettings, PbsConnectionSettings>(store, events)
{
    [Limit("Connected backup servers")]
    public const int MaxServers = 16;
    private const int MaxKeyLength = 28;
    private const string TokenName = PbsConnectionSettings.TokenName;

    public static ApiError Unknown(string key) =>
        ApiError.NotFound("PBS_UNKNOWN", $"No backup server has the key '{key}'.");

    /// <summary>Changes the connection with this key, or adds a connection if the key is null.</summary>
    public async Task<Result<PbsConnection, ApiError>> SaveAsync(
        string? key,
        PbsServerRequest request,
        long? version,
        string actor,
        CancellationToken cancellationToken
    )
    {
        var address = await tester.ResolveAsync(request.Address, cancellationToken);
        if (address.Failed)
        {
            return address.Error;
        }

        var saved = await SaveAsync(key, new PbsServerForm(request, address.Value), version, actor, cancellationToken);
        if (saved.Failed)
        {
            return saved.Error;
        }

        var savedKey = saved.Value.Settings.Key;
        return registry.List().FirstOrDefault(server => server.Settings.Key == savedKey) is { } connection
            ? connection
            : Unknown(savedKey);
    }

    protected override ApiError? CheckEditable(string id)
    {
        if (!registry.List().Any(server => server.Settings.Key == id))
        {
            return Unknown(id);
        }

        return id == PbsRegistry.DemoKey
            ? ApiError.Conflict("PBS_SIMULATED", "The simulated backup server is part of the demo cluster.")
            : null;
    }

    protected override Result<PbsConnectionSettings, ApiError> ReadSettings(
        PbsServerForm request,
        PbsConnectionSettings? previous
    )
    {
        var (values, address) = request;
        var name = string.IsNullOrWhiteSpace(values.Name) ? address.Host : values.Name.Trim();
        if (name.Any(char.IsControl))
        {
            return ApiError.BadRequest("PBS_NAME", "The name must be one line of text.");
        }

        var key = previous?.Key ?? CreateKey(name, ListOthers(null));
        return new PbsConnectionSettings(key, name, new(address.AbsoluteUri), values.Fingerprint, values.MayBeOffline);
    }

    // The token is required, so an empty one keeps the stored token too.
    protected override Result<string?, ApiError> ReadSecret(PbsServerForm request, string name)
    {
        if (string.IsNullOrWhiteSpace(request.Values.Token))
        {
            return new(value: null);
        }

        var token = PbsConnectionTester.ParseToken(request.Values.Token);
        return token.Failed ? token.Error : token.Value;
    }

    protected override ApiError CreateSecretError(string detail) => ApiError.Unprocessable("TOKEN_FORMAT", detail);

    protected override ApiError? Validate(Draft draft) =>
        CheckOthers(draft.Settings, ListOthers(draft.Settings.Key))
        ?? (draft.Connection.HasSecret(TokenName) ? null : PbsConnectionTester.ParseToken("").Error);

    // A server that is powered off can still be renamed, or marked as one that may be offline.
    protected override bool NeedsTest(Draft draft) =>
        draft.Previous is not { } previous
        || previous.Settings.Address != draft.Settings.Address
        || previous.Settings.Fingerprint != draft.Settings.Fingerprint
        || previous.FindSecret(TokenName) != draft.Connection.FindSecret(TokenName);

    protected override async Task<Result<PbsConnectionSettings, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    ) =>
        await tester.TestAsync(draft.Settings, draft.Connection.GetSecret(TokenName)!, cancellationToken) is { } error
            ? error
            : draft.Settings;

    protected override ConnectionEvent Describe(SavedChange change, string actor)
    {
        if (change.Current?.Settings is not { } server)
        {
            return new("pbs.removed", $"{actor} removed the backup server {change.Previous?.Settings.Name}.");
        }

        var (type, verb) = change.Previous is null ? ("pbs.added", "added") : ("pbs.changed", "changed");
        return new(type, $"{actor} {verb} the backup server {server.Name} ({server.Address.Authority}).");
    }

    protected override Task ActivateAsync(SavedChange change)
    {
        registry.Activate(change.Id, change.Current);
        return Task.CompletedTask;
    }

    private List<PbsConnectionSettings> ListOthers(string? key) =>
        [.. registry.List().Select(server => server.Settings).Where(server => server.Key != key)];

    private static ApiError? CheckOthers(PbsConnectionSettings settings, List<PbsConnectionSettings> others)
    {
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
