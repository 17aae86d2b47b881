using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/oidc</c> endpoints: administrators set up and test the provider.</summary>
internal static class OidcSettingsApi
{
    private const int MaxBodyBytes = 256 * 1024;

    public static void MapOidcSettingsApi(this IEndpointRouteBuilder app)
    {
        var oidc = app.MapGroup("/api/oidc")
            .WithTags("users")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .AddEndpointFilter(OidcErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(MaxBodyBytes));
        oidc.MapGet("", GetAsync).WithSummary("Returns the single sign-on settings.");
        oidc.MapPut("", SaveAsync)
            .RequireRecentSignIn()
            .CheckReferences<OidcReferences, OidcSettingsRequest>()
            .ProducesProblem(400)
            .WithSummary("Saves the single sign-on settings and applies the mappings to existing accounts.");
        oidc.MapDelete("", RemoveAsync)
            .RequireRecentSignIn()
            .WithSummary("Removes the provider. Its accounts lose all access.");
        oidc.MapPost("/test", TestConnectionAsync)
            .ProducesProblem(400)
            .ProducesProblem(502)
            .WithSummary("Checks the issuer, signing keys and client credentials without saving.");
        oidc.MapPost("/test/start", StartTestAsync)
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("Starts a test sign-in with the saved settings.");
        oidc.MapPost("/test/callback", CompleteTestAsync)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .ProducesProblem(502)
            .WithSummary("Returns the user, groups and role of a test sign-in.");
    }

    private static async Task<Ok<OidcSettingsView>> GetAsync(
        OidcStore store,
        SecretProtector protector,
        HttpContext context,
        CancellationToken cancellationToken
    ) => TypedResults.Ok(ToView(await store.GetProviderAsync(cancellationToken), protector, context));

    private static async Task<Ok<OidcSettingsView>> SaveAsync(
        OidcSettingsRequest request,
        IScopeMatcher scopes,
        CurrentUser user,
        OidcStore store,
        OidcAccountService accounts,
        SecretProtector protector,
        EventLog events,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var secret = await ValidateAndResolveSecretAsync(request, store, protector, cancellationToken);
        var settings = request.Settings;
        var protectedSecret = secret is null ? null : protector.Protect(OidcProvider.SecretPurpose, secret);
        var provider = new OidcProvider(settings, protectedSecret, Guid.NewGuid());
        await accounts.SetProviderAsync(provider);
        events.PostUserEvent(
            "oidc.changed",
            Severity.Warning,
            user.Name,
            $"{user.Name} saved the single sign-on settings ({settings.Issuer}, {(settings.Enabled ? "enabled" : "disabled")})"
        );
        var warnings = settings
            .Mappings.SelectMany(m => (scopes.FindWarnings(m.Scope) ?? []).Select(text => $"Group {m.Group}: {text}"))
            .ToList();
        return TypedResults.Ok(
            ToView(provider, protector, context) with
            {
                Warnings = warnings.Count == 0 ? null : warnings,
            }
        );
    }

    private static async Task<NoContent> RemoveAsync(CurrentUser user, OidcAccountService accounts, EventLog events)
    {
        await accounts.SetProviderAsync(null);
        events.PostUserEvent("oidc.changed", Severity.Warning, user.Name, $"{user.Name} removed single sign-on");
        return TypedResults.NoContent();
    }

    private static async Task<Ok<OidcConnectionTest>> TestConnectionAsync(
        OidcSettingsRequest request,
        OidcStore store,
        OidcClient client,
        SecretProtector protector,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var secret = await ValidateAndResolveSecretAsync(request, store, protector, cancellationToken);
        var redirectUri = OidcFlowContext.GetRedirectUri(context.Request);
        return TypedResults.Ok(await client.TestAsync(request.Settings, secret, redirectUri, cancellationToken));
    }

    private static async Task<Ok<OidcAuthorization>> StartTestAsync(
        CurrentUser user,
        OidcStore store,
        OidcFlowService flows,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = await GetProviderAsync(store, cancellationToken);
        var flowContext = OidcFlowContext.ForSession(OidcPurpose.Test, user, context.Request);
        return TypedResults.Ok(await flows.StartAsync(provider, flowContext, cancellationToken));
    }

    private static async Task<Ok<OidcSignInTest>> CompleteTestAsync(
        OidcCallbackRequest request,
        CurrentUser user,
        OidcStore store,
        OidcFlowService flows,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = await GetProviderAsync(store, cancellationToken);
        var flowContext = OidcFlowContext.ForSession(OidcPurpose.Test, user, context.Request);
        var (identity, isFresh) = await flows.CompleteAsync(provider, flowContext, request, cancellationToken);
        var mapping = provider.Settings.FindMapping(identity.Groups);
        return TypedResults.Ok(
            new OidcSignInTest(identity.Subject, identity.UserName, identity.Groups, mapping, isFresh)
            {
                ListClaims = identity.ListClaims,
            }
        );
    }

    private static async Task<string?> ValidateAndResolveSecretAsync(
        OidcSettingsRequest request,
        OidcStore store,
        SecretProtector protector,
        CancellationToken cancellationToken
    )
    {
        if (request.Settings.GetError() is { } error)
        {
            throw new OidcException(ApiError.BadRequest("OIDC_SETTINGS", error));
        }

        if (request.ClientSecret is not null)
        {
            return PastedText.Trim(request.ClientSecret) is { Length: > 0 } entered ? entered : null;
        }

        if (await store.GetProviderAsync(cancellationToken) is not { ProtectedSecret: { } stored } provider)
        {
            return null;
        }

        // Otherwise the stored secret could be sent to any address.
        if (provider.Settings.Issuer != request.Settings.Issuer)
        {
            throw new OidcException(
                ApiError.BadRequest("OIDC_SETTINGS", "The issuer URL has changed. Enter the client secret again.")
            );
        }

        return protector.Unprotect(OidcProvider.SecretPurpose, stored);
    }

    private static async Task<OidcProvider> GetProviderAsync(OidcStore store, CancellationToken cancellationToken) =>
        await store.GetProviderAsync(cancellationToken)
        ?? throw new OidcException(ApiError.Conflict("OIDC_DISABLED", "Save the single sign-on settings first."));

    private static OidcSettingsView ToView(OidcProvider? provider, SecretProtector protector, HttpContext context) =>
        new(
            provider?.Settings,
            provider?.ProtectedSecret is { } secret && !protector.IsLost(secret),
            OidcFlowContext.GetRedirectUri(context.Request)
        );
}
