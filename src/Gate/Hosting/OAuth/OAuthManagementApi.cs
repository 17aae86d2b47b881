using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;
using SafetyKernel = Jarvis.Safety.SafetyKernel;

namespace Jarvis.Gate.Hosting;

/// <summary>The endpoints with which signed-in users consent to apps and manage grants and clients.</summary>
internal static class OAuthManagementApi
{
    public static void MapOAuthManagementApi(this IEndpointRouteBuilder app)
    {
        var oauth = app.MapGroup("/api/oauth")
            .WithTags("OAuth")
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .WithMetadata(new RequestSizeLimitAttribute(64 * 1024));

        var consent = oauth.MapGroup("/consent").RequireAuthorization(Policies.Viewer).AllowScoped();
        consent
            .MapGet("", DescribeAsync)
            .ProducesProblem(400)
            .WithSummary("Validates and describes the OAuth authorization request in the query string.");
        consent
            .MapPost("", ApproveAsync)
            .RequireRecentSignIn()
            .CheckReferences<KeyReferences, OAuthConsentRequest>()
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Approves the OAuth authorization request in the query string with the given permissions.");

        var grants = oauth.MapGroup("/grants").RequireAuthorization(Policies.Viewer).AllowScoped();
        grants
            .MapGet("", ListGrantsAsync)
            .WithSummary("Lists your connected apps. Administrators see all users' apps.");
        grants
            .MapPut("/{id:guid}/file-consent", SetFileConsentAsync)
            .RequireAuthorization(Policies.Operator)
            .ProducesProblem(404)
            .WithSummary("Lets a connected app always read the content of files, or revokes that.");
        grants
            .MapDelete("/{id:guid}", RevokeGrantAsync)
            .ProducesProblem(404)
            .WithSummary("Revokes a connected app immediately and withdraws its approval requests.");

        var clients = oauth.MapGroup("/clients").RequireAuthorization(Policies.Admin);
        clients.MapGet("", ListClientsAsync).WithSummary("Lists all OAuth clients, without their secrets.");
        clients
            .MapPost("", AddClientAsync)
            .RequireRecentSignIn()
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Adds an OAuth client. Its secret is returned only in this response.");
        clients
            .MapDelete("/{id:guid}", RemoveClientAsync)
            .ProducesProblem(404)
            .WithSummary("Deletes an OAuth client and revokes its grants.");
    }

    private static async Task<Results<Ok<OAuthConsentView>, ProblemHttpResult>> DescribeAsync(
        HttpRequest request,
        OAuthConsentService consents,
        CancellationToken cancellationToken
    )
    {
        var (view, error) = await consents.DescribeAsync(ReadQuery(request), cancellationToken);
        return error is null ? TypedResults.Ok(view) : error.ToProblem();
    }

    private static async Task<Results<Ok<OAuthRedirect>, ProblemHttpResult>> ApproveAsync(
        OAuthConsentRequest consent,
        HttpRequest request,
        OAuthConsentService consents,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var (redirect, error) = await consents.ApproveAsync(ReadQuery(request), consent, user, cancellationToken);
        return error is null ? TypedResults.Ok(redirect) : error.ToProblem();
    }

    private static async Task<IReadOnlyList<OAuthGrantView>> ListGrantsAsync(
        OAuthGrantStore grants,
        OAuthClientStore clients,
        SafetyKernel kernel,
        CurrentUser user,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await grants.ListActiveAsync(cancellationToken))
                .Where(grant => CanManage(user, grant))
                .Join(
                    await clients.ListAsync(cancellationToken),
                    g => g.ClientId,
                    c => c.Id,
                    (grant, client) =>
                        OAuthGrantView.From(grant, client) with
                        {
                            ReadsFiles = kernel.FileConsents.AllowsAlways(
                                ApiKeyCallerFactory.GetFileRecipient(grant.ToApiKey())
                            ),
                        }
                ),
        ];

    private static async Task<Results<NoContent, ProblemHttpResult>> SetFileConsentAsync(
        Guid id,
        FileConsentSetting request,
        OAuthGrantStore grants,
        SafetyKernel kernel,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        if (await grants.FindAsync(id, cancellationToken) is not { } grant || !CanManage(user, grant))
        {
            return GrantNotFound();
        }

        var recipient = ApiKeyCallerFactory.GetFileRecipient(grant.ToApiKey());
        kernel.FileConsents.SetAlways(recipient, request.Always, CallerFactory.CreateOperator(user, kernel));
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RevokeGrantAsync(
        Guid id,
        OAuthGrantStore grants,
        OAuthRevocationService revocations,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        if (await grants.FindAsync(id, cancellationToken) is not { } grant || !CanManage(user, grant))
        {
            return GrantNotFound();
        }

        await revocations.RevokeAsync(grant, user, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<IReadOnlyList<OAuthClientView>> ListClientsAsync(
        OAuthClientStore clients,
        CancellationToken cancellationToken
    ) => (await clients.ListAsync(cancellationToken)).ConvertAll(OAuthClientView.From);

    private static async Task<Results<Created<NewOAuthClient>, ProblemHttpResult>> AddClientAsync(
        OAuthClientRequest request,
        OAuthClientService clients,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var (added, error) = await clients.AddAsync(request, user.Name, cancellationToken);
        return added is null
            ? error!.ToProblem()
            : TypedResults.Created($"/api/oauth/clients/{added.Client.Id}", added);
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveClientAsync(
        Guid id,
        OAuthRevocationService revocations,
        CurrentUser user,
        CancellationToken cancellationToken
    ) =>
        await revocations.RemoveClientAsync(id, user, cancellationToken)
            ? TypedResults.NoContent()
            : ApiError
                .NotFound("OAUTH_CLIENT_UNKNOWN", "The client does not exist. It may already have been deleted.")
                .ToProblem();

    private static ProblemHttpResult GrantNotFound() =>
        ApiError
            .NotFound("OAUTH_GRANT_UNKNOWN", "The app is not connected. It may already have been revoked.")
            .ToProblem();

    private static OAuthParameters ReadQuery(HttpRequest request) =>
        new(request.Query, OAuthParameters.GetIssuer(request));

    private static bool CanManage(CurrentUser user, OAuthGrantRow grant) =>
        user is { Role: AccountRole.Admin, Scope: null } || user.Name == grant.Owner;
}
