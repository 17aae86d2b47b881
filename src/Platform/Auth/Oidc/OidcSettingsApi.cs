using Jarvis.Platform.Connections;
using Jarvis.Platform.Core;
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
        oidc.MapGet("", Get).WithSummary("Returns the single sign-on settings.");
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

    private static Ok<OidcSettingsView> Get(
        ConnectionStore<OidcSettings> store,
        VersionHeaders versions,
        HttpContext context
    )
    {
        var provider = store.Find();
        versions.SendETag(provider?.Version ?? 0);
        return TypedResults.Ok(ToView(provider, context));
    }

    private static async Task<Results<Ok<OidcSettingsView>, ProblemHttpResult>> SaveAsync(
        OidcSettingsRequest request,
        IScopeMatcher scopes,
        CurrentUser user,
        OidcEditor editor,
        VersionHeaders versions,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var saved = await editor.SaveAsync(
            "",
            ToForm(request, context),
            versions.IfMatch,
            user.Name,
            cancellationToken
        );
        if (saved.Failed)
        {
            return saved.Error.ToProblem();
        }

        var provider = saved.Value;
        var warnings = provider
            .Settings.Mappings.SelectMany(m =>
                (scopes.FindWarnings(m.Scope) ?? []).Select(text => $"Group {m.Group}: {text}")
            )
            .ToList();
        versions.SendETag(provider.Version);
        return TypedResults.Ok(ToView(provider, context) with { Warnings = warnings.Count == 0 ? null : warnings });
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        CurrentUser user,
        OidcEditor editor,
        VersionHeaders versions
    ) =>
        await editor.RemoveAsync("", versions.IfMatch, user.Name, CancellationToken.None) is { } error
            ? error.ToProblem()
            : TypedResults.NoContent();

    private static async Task<Results<Ok<OidcConnectionTest>, ProblemHttpResult>> TestConnectionAsync(
        OidcSettingsRequest request,
        OidcEditor editor,
        HttpContext context,
        CancellationToken cancellationToken
    ) => (await editor.TestFormAsync("", ToForm(request, context), cancellationToken)).ToHttpResult();

    private static async Task<Ok<OidcAuthorization>> StartTestAsync(
        CurrentUser user,
        ConnectionStore<OidcSettings> store,
        OidcFlowService flows,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = GetProvider(store);
        var flowContext = OidcFlowContext.ForSession(OidcPurpose.Test, user, context.Request);
        return TypedResults.Ok(await flows.StartAsync(provider, flowContext, cancellationToken));
    }

    private static async Task<Ok<OidcSignInTest>> CompleteTestAsync(
        OidcCallbackRequest request,
        CurrentUser user,
        ConnectionStore<OidcSettings> store,
        OidcFlowService flows,
        HttpContext context,
        CancellationToken cancellationToken
    )
    {
        var provider = GetProvider(store);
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

    private static Connection<OidcSettings> GetProvider(ConnectionStore<OidcSettings> store) =>
        store.Find()
        ?? throw new OidcException(ApiError.Conflict("OIDC_DISABLED", "Save the single sign-on settings first."));

    private static OidcForm ToForm(OidcSettingsRequest request, HttpContext context) =>
        new(request, OidcFlowContext.GetRedirectUri(context.Request));

    private static OidcSettingsView ToView(Connection<OidcSettings>? provider, HttpContext context) =>
        new(
            provider?.Settings,
            provider?.FindSecret(OidcSettings.SecretName) is not null,
            OidcFlowContext.GetRedirectUri(context.Request)
        );
}
