using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Integrations.Hosts;

/// <summary><c>/api/ssh</c>: the SSH setup of the clusters, and the status and host keys of their nodes.</summary>
internal static class SshApi
{
    public static void MapSshApi(this IEndpointRouteBuilder app)
    {
        var hosts = app.MapGroup("/api/ssh/hosts")
            .WithTags("Ssh")
            .RequireAuthorization("admin")
            .WithMetadata(new RequestSizeLimitAttribute(4 * 1024));
        hosts
            .MapGet("", (SshHostService service, CancellationToken cancellationToken) =>
                service.ListAsync(cancellationToken)
            )
            .WithSummary("Lists all nodes with their SSH status.");
        hosts
            .MapPost("/{cluster}/{node}/test", TestAsync)
            .ProducesProblem(404)
            .WithSummary("Reconnects to a node and returns its SSH status.");
        hosts
            .MapPost("/{cluster}/{node}/accept", AcceptAsync)
            .ProducesProblem(409)
            .WithSummary("Accepts a verified host key as the only trusted key of the node.");

        var clusters = app.MapGroup("/api/ssh/clusters")
            .WithTags("Ssh")
            .RequireAuthorization("admin")
            .WithMetadata(new RequestSizeLimitAttribute(32 * 1024));
        clusters
            .MapGet("", (SshAccessService service) => TypedResults.Ok(service.List()))
            .WithSummary("Lists all clusters with their SSH setup.");
        var sensitive = clusters.MapGroup("").RequireRecentAdminAuthentication().ProducesProblem(404);
        sensitive
            .MapPut("/{cluster}", SetUpAsync)
            .ProducesProblem(409)
            .WithSummary("Generates the cluster's SSH key if it has none, and sets the port and addresses.");
        sensitive.MapDelete("/{cluster}", TurnOffAsync).WithSummary("Deletes the cluster's generated SSH key.");

        app.MapGet("/api/ssh/availability", (SshAccessService service) => TypedResults.Ok(service.ListAvailability()))
            .WithTags("Ssh")
            .RequireAuthorization("viewer")
            .AllowScoped()
            .WithSummary("Lists all nodes, and whether SSH must be set up for each.");
    }

    private static async Task<Results<Ok<SshClusterView>, ProblemHttpResult>> SetUpAsync(
        string cluster,
        SshSetupRequest request,
        SshAccessService service,
        VersionHeaders versions,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        var result = await service.SetUpAsync(cluster, request, versions.IfMatch, GetName(user), cancellationToken);
        if (result.Value is { } view)
        {
            versions.SendETag(view.Version);
        }

        return ToResponse(result);
    }

    private static async Task<Results<Ok<SshClusterView>, ProblemHttpResult>> TurnOffAsync(
        string cluster,
        SshAccessService service,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) => ToResponse(await service.TurnOffAsync(cluster, GetName(user), cancellationToken));

    private static Results<Ok<SshClusterView>, ProblemHttpResult> ToResponse(Result<SshClusterView, ApiError> result) =>
        result.Value is { } view ? TypedResults.Ok(view) : result.Error!.ToProblem();

    private static string GetName(ClaimsPrincipal user) => user.Identity?.Name ?? "";

    private static async Task<Results<Ok<SshHostView>, ProblemHttpResult>> TestAsync(
        string cluster,
        string node,
        SshHostService service,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    ) =>
        await service.TestAsync(cluster, node, GetName(user), cancellationToken) is { } view
            ? TypedResults.Ok(view)
            : NodeNotFound(cluster, node);

    private static async Task<Results<Ok<SshHostView>, ProblemHttpResult>> AcceptAsync(
        string cluster,
        string node,
        AcceptKeyRequest request,
        SshHostService service,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        if (!await service.AcceptAsync(cluster, node, request.Fingerprint, GetName(user), cancellationToken))
        {
            return new ApiError(
                StatusCodes.Status409Conflict,
                "HOST_KEY_OTHER",
                $"{node} does not currently present that key, or is unreachable. "
                    + $"Test the connection, compare the key with the output of ssh-keygen -l on the node, and then "
                    + $"accept it."
            )
            {
                Title = "The key was not accepted",
            }.ToProblem();
        }

        return await service.TestAsync(cluster, node, GetName(user), cancellationToken) is { } view
            ? TypedResults.Ok(view)
            : NodeNotFound(cluster, node);
    }

    private static ProblemHttpResult NodeNotFound(string cluster, string node) =>
        ApiError
            .NotFound("NODE_UNKNOWN", $"There is no node {node} in {cluster}; GET /api/ssh/hosts lists them.")
            .ToProblem();
}

public sealed record AcceptKeyRequest
{
    /// <summary>The fingerprint as <c>ssh-keygen -l</c> prints it: <c>SHA256:…</c>.</summary>
    [
        Required,
        Pattern(
            "SHA256:[A-Za-z0-9+/]{43}",
            ErrorMessage = "The fingerprint must be SHA256: followed by 43 characters, as ssh-keygen -l prints it."
        )
    ]
    public required string Fingerprint { get; init; }
}
