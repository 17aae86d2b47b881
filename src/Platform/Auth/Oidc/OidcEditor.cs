using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Safety;

namespace Jarvis.Platform.Auth;

/// <summary>A form, and the redirect URI for the address at which it was sent.</summary>
internal sealed record OidcForm(OidcSettingsRequest Values, string RedirectUri);

/// <summary>Tests and changes the single sign-on provider.</summary>
internal sealed class OidcEditor(
    ConnectionStore<OidcSettings> store,
    OidcClient client,
    OidcAccountService accounts,
    EventLog events
) : ConnectionEditor<OidcForm, OidcSettings, OidcConnectionTest>(store, events)
{
    protected override Result<OidcSettings, ApiError> ReadSettings(OidcForm request, OidcSettings? previous) =>
        request.Values.Settings;

    protected override Result<string?, ApiError> ReadSecret(OidcForm request, string name) =>
        request.Values.ClientSecret is { } secret
            ? PastedText.Trim(secret)
            : new Result<string?, ApiError>(value: null);

    protected override ApiError CreateSecretError(string detail) => ApiError.BadRequest("OIDC_SETTINGS", detail);

    // Access must be revocable while the provider is down, so the test is a request of its own.
    protected override bool NeedsTest(Draft draft) => false;

    protected override async Task<Result<OidcConnectionTest, ApiError>> TestAsync(
        Draft draft,
        CancellationToken cancellationToken
    ) =>
        await client.TestAsync(
            draft.Settings,
            draft.Connection.GetSecret(OidcSettings.SecretName),
            draft.Request.RedirectUri,
            cancellationToken
        );

    protected override ConnectionEvent Describe(SavedChange change, string actor)
    {
        if (change.Current?.Settings is not { } settings)
        {
            return new("oidc.changed", $"{actor} removed single sign-on", Severity.Warning);
        }

        var state = settings.Enabled ? "enabled" : "disabled";
        return new(
            "oidc.changed",
            $"{actor} saved the single sign-on settings ({settings.Issuer}, {state})",
            Severity.Warning
        );
    }

    protected override Task ActivateAsync(SavedChange change) => accounts.ApplyMappingsAsync(change.Current?.Settings);
}
