using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Ssh;

/// <summary><c>/api/ssh/hosts</c>: how nodes are reached by SSH, and their host keys, for administrators.</summary>
internal static class SshApi
{
    public static void MapSshApi(this IEndpointRouteBuilder app)
    {
        var hosts = app.MapGroup("/api/ssh/hosts")
            .WithTags("Ssh")
            .RequireAuthorization("admin")
            .WithMetadata(new RequestSizeLimitAttribute(4 * 1024));
        hosts
            .MapGet("", (SshContacts contacts, CancellationToken stop) => contacts.ListAsync(stop))
            .WithSummary("Every node, and whether commands can be run there.");
        hosts
            .MapPost("/{cluster}/{node}/test", TestAsync)
            .ProducesProblem(404)
            .WithSummary("Connects anew and says how the node stands.");
        hosts
            .MapPost("/{cluster}/{node}/accept", AcceptAsync)
            .ProducesProblem(409)
            .WithSummary("Trusts the host key that was compared from now on, and no other.");
    }

    private static async Task<Results<Ok<SshHostView>, ProblemHttpResult>> TestAsync(
        string cluster,
        string node,
        SshContacts contacts,
        CancellationToken cancellationToken
    ) =>
        await contacts.TestAsync(cluster, node, cancellationToken) is { } view
            ? TypedResults.Ok(view)
            : Unknown(cluster, node);

    private static async Task<Results<Ok<SshHostView>, ProblemHttpResult>> AcceptAsync(
        string cluster,
        string node,
        AcceptKeyRequest request,
        SshContacts contacts,
        ClaimsPrincipal user,
        CancellationToken cancellationToken
    )
    {
        if (
            !await contacts.AcceptAsync(
                cluster,
                node,
                request.Fingerprint,
                user.Identity?.Name ?? "",
                cancellationToken
            )
        )
        {
            return TypedResults.Problem(
                $"{node} does not show that key now, or cannot be reached. Test it, compare what it shows with what ssh-keygen -l prints on it, and accept that.",
                statusCode: StatusCodes.Status409Conflict,
                title: "The key was not accepted",
                extensions: new Dictionary<string, object?> { ["code"] = "HOST_KEY_OTHER" }
            );
        }

        return await contacts.TestAsync(cluster, node, cancellationToken) is { } view
            ? TypedResults.Ok(view)
            : Unknown(cluster, node);
    }

    private static ProblemHttpResult Unknown(string cluster, string node) =>
        TypedResults.Problem(
            $"There is no node {node} in {cluster}; GET /api/ssh/hosts lists them.",
            statusCode: StatusCodes.Status404NotFound,
            extensions: new Dictionary<string, object?> { ["code"] = "NODE_UNKNOWN" }
        );
}

public sealed record AcceptKeyRequest
{
    /// <summary>As <c>ssh-keygen -l</c> prints it: <c>SHA256:…</c>.</summary>
    [
        Required,
        RegularExpression(
            "SHA256:[A-Za-z0-9+/]{43}",
            ErrorMessage = "A fingerprint is SHA256: and 43 characters, as ssh-keygen -l prints it."
        )
    ]
    public required string Fingerprint { get; init; }
}
