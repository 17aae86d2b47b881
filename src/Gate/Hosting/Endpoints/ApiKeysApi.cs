using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// The <c>/api/keys</c> endpoints. API keys can call tools over REST and MCP, but cannot approve requests or change
/// safety settings.
/// </summary>
internal static class ApiKeysApi
{
    private const int MaxGrants = 100;
    private const int MaxTargetsPerGrant = 200;

    public static void MapApiKeysApi(this IEndpointRouteBuilder app)
    {
        var keys = app.MapGroup("/api/keys")
            .WithTags("Keys")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .WithMetadata(new RequestSizeLimitAttribute(256 * 1024));
        keys.MapGet("", ListAsync).WithSummary("Lists all API keys, without their secrets.");
        keys.MapPost("", AddAsync)
            .RequireRecentSignIn()
            .CheckReferences<KeyReferences, ApiKeyRequest>()
            .ProducesProblem(400)
            .ProducesProblem(409)
            .WithSummary("Creates an API key. Its secret is returned only in this response.");
        keys.MapPut("/{id:guid}/file-consent", SetFileConsentAsync)
            .ProducesProblem(404)
            .WithSummary("Lets an API key always read the content of files, or revokes that.");
        keys.MapDelete("/{id:guid}", RemoveAsync)
            .ProducesProblem(404)
            .WithSummary("Revokes an API key immediately and withdraws its approval requests.");
    }

    private static async Task<IReadOnlyList<ApiKeyView>> ListAsync(
        ApiKeyService keys,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await keys.ListAsync(cancellationToken)).Select(key =>
                ToView(key) with
                {
                    ReadsFiles = kernel.FileConsents.AllowsAlways(ApiKeyCallerFactory.GetFileRecipient(key)),
                }
            ),
        ];

    private static async Task<Results<NoContent, ProblemHttpResult>> SetFileConsentAsync(
        Guid id,
        FileConsentSetting request,
        ApiKeyService keys,
        SafetyKernel kernel,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        if ((await keys.ListAsync(cancellationToken)).FirstOrDefault(key => key.Id == id) is not { } found)
        {
            return NotFound();
        }

        var recipient = ApiKeyCallerFactory.GetFileRecipient(found);
        kernel.FileConsents.SetAlways(recipient, request.Always, CallerFactory.CreateOperator(user, kernel));
        return TypedResults.NoContent();
    }

    private static async Task<Results<Created<NewApiKey>, ProblemHttpResult>> AddAsync(
        ApiKeyRequest request,
        IScopeMatcher scopes,
        ApiKeyService keys,
        ToolCatalogue catalog,
        LiveClusters clusters,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        var grants = request.Grants ?? [];
        if (Validate(request, grants, catalog, clusters) is { } error)
        {
            return VerdictResults.Problem(new(VerdictCode.DenyArgs, error), null);
        }

        var permissions = new ApiKeyPermissions(
            request.Role == "viewer" ? AccountRole.Viewer : AccountRole.Operator,
            request.Ceiling == "green" ? Tier.Green : Tier.Yellow,
            grants
        )
        {
            Scope = request.Scope,
        };
        return
            await keys.AddAsync(
                request.Name,
                user.Name,
                ApiKeyCallerFactory.Serialize(permissions),
                request.Days,
                cancellationToken
            )
                is var (key, secret)
            ? TypedResults.Created(
                $"/api/keys/{key.Id}",
                new NewApiKey(ToView(key), secret) { Warnings = scopes.FindWarnings(request.Scope) }
            )
            : AuthApi.Problem(
                409,
                "KEY_TAKEN",
                "Cannot create the API key",
                $"A key named {request.Name} already exists, or the limit of {ApiKeyService.MaxKeys} keys has been reached."
            );
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        Guid id,
        ApiKeyService keys,
        SafetyKernel kernel,
        CurrentUser user,
        CancellationToken cancellationToken
    )
    {
        if (await keys.RemoveAsync(id, user.Name, cancellationToken) is not { } key)
        {
            return NotFound();
        }

        kernel.FileConsents.DeleteWhere((recipient, _) => recipient == ApiKeyCallerFactory.GetFileRecipient(key).Id);
        foreach (var actor in ApiKeyCallerFactory.GetActorNames(key))
        {
            kernel.Approvals.Withdraw(actor, CallerFactory.CreateOperator(user, kernel));
        }

        return TypedResults.NoContent();
    }

    private static ProblemHttpResult NotFound() =>
        AuthApi.Problem(
            404,
            "KEY_UNKNOWN",
            "API key not found",
            "The key may already have been revoked. GET /api/keys lists all keys."
        );

    private static string? Validate(
        ApiKeyRequest request,
        IReadOnlyList<Grant> grants,
        ToolCatalogue catalog,
        LiveClusters clusters
    )
    {
        if (request.Role == "viewer" && (request.Ceiling != "green" || grants.Count > 0))
        {
            return "A viewer key is read-only: its ceiling must be green, and it cannot have grants.";
        }

        if (request.Scope?.Validate() is { } scopeError)
        {
            return scopeError;
        }

        if (grants.Count > MaxGrants)
        {
            return $"A key can have at most {MaxGrants} grants.";
        }

        foreach (var grant in grants)
        {
            if (grant is not { Tool: not null, Targets: not null })
            {
                return "A grant must specify a tool and its targets.";
            }

            if (catalog.Find(grant.Tool) is not { } tool)
            {
                return $"There is no tool named {PlainText.Shown(grant.Tool, 60)}. GET /api/tools lists all tools.";
            }

            if (tool.Tier is not (Tier.Yellow or Tier.Red))
            {
                return $"{tool.Name} is {tool.Tier.ToString().ToUpperInvariant()}: only YELLOW and RED tools can be granted.";
            }

            if (tool.IsGeneral)
            {
                return $"{tool.Name} cannot be granted, because it stands for many actions.";
            }

            if (grant.Targets.Count is 0 or > MaxTargetsPerGrant)
            {
                return $"A grant must have 1 to {MaxTargetsPerGrant} targets.";
            }

            foreach (var target in grant.Targets)
            {
                if (target is not { Id: { Length: > 0 and <= 100 } id, Cluster: not null } || id.Any(char.IsControl))
                {
                    return "A target must have a cluster, a kind and an id of 1 to 100 characters.";
                }

                if (clusters.Find(target.Cluster) is null)
                {
                    return $"There is no cluster {PlainText.Shown(target.Cluster, 60)}. Known clusters: "
                        + $"{string.Join(", ", clusters.All.Select(c => c.Key))}.";
                }

                if (
                    target.Kind == Kind.Guest
                    && !(
                        long.TryParse(id, System.Globalization.NumberStyles.None, null, out var number)
                        && VmId.TryCreate(number, out _)
                        && id[0] != '0'
                    )
                )
                {
                    return "The id of a guest must be a VMID from 100 to 999999999.";
                }
            }
        }

        return null;
    }

    private static ApiKeyView ToView(ApiKey key)
    {
        var permissions = ApiKeyCallerFactory.GetPermissions(key);
        return new(
            key.Id,
            key.Name,
            key.Owner,
            permissions.Role,
            permissions.Ceiling,
            permissions.Grants,
            key.CreatedAt,
            key.UsedAt,
            key.ExpiresAt
        )
        {
            Scope = permissions.Scope,
        };
    }
}

/// <summary>An API key without its secret.</summary>
public sealed record ApiKeyView(
    Guid Id,
    string Name,
    string Owner,
    AccountRole Role,
    Tier Ceiling,
    IReadOnlyList<Grant> Grants,
    DateTimeOffset CreatedAt,
    DateTimeOffset? UsedAt,
    DateTimeOffset? ExpiresAt
)
{
    /// <summary>The part of the infrastructure that the key can access, or null for all that its owner can.</summary>
    public AccessScope? Scope { get; init; }

    /// <summary>Whether the key reads file content without asking.</summary>
    public bool ReadsFiles { get; init; }
}

/// <summary>A newly created API key with its secret, which is shown only once.</summary>
public sealed record NewApiKey(ApiKeyView Key, string Secret)
{
    /// <summary>The parts of the scope that match nothing.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string>? Warnings { get; init; }

    // Records print their members by default, and the secret must never be logged.
    public override string ToString() => nameof(NewApiKey);
}

public sealed record ApiKeyRequest
{
    [
        Required,
        Pattern(
            "[a-z0-9][a-z0-9._-]{0,39}",
            ErrorMessage = "The name must be 1 to 40 characters from a-z 0-9 . _ -, starting with a letter or digit."
        )
    ]
    public required string Name { get; init; }

    [Required, Pattern("viewer|operator", ErrorMessage = "The role of a key must be viewer or operator.")]
    public required string Role { get; init; }

    /// <summary>The highest tier that the key can run without approval.</summary>
    [
        Required,
        Pattern(
            "green|yellow",
            ErrorMessage = "The ceiling of a key must be green or yellow. Use grants for tools above it."
        )
    ]
    public required string Ceiling { get; init; }

    /// <summary>Tools above its ceiling that the key can run on specific targets.</summary>
    public IReadOnlyList<Grant>? Grants { get; init; }

    /// <summary>The part of the infrastructure that the key can access, or null for all that its owner can.</summary>
    public AccessScope? Scope { get; init; }

    /// <summary>Days until the key expires, or null for no expiry.</summary>
    [Range(1, 3650)]
    public int? Days { get; init; }
}
