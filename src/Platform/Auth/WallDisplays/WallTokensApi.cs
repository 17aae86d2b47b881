using System.ComponentModel.DataAnnotations;
using Jarvis.Platform.Core;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Platform.Auth;

/// <summary>The <c>/api/wall</c> endpoints: wall display tokens, managed by administrators.</summary>
internal static class WallTokensApi
{
    public static void MapWallTokensApi(this IEndpointRouteBuilder app)
    {
        var wall = app.MapGroup("/api/wall")
            .WithTags("wall")
            .RequireAuthorization(Policies.Admin)
            .AddEndpointFilter(DatabaseErrorFilter.InvokeAsync)
            .WithMetadata(new RequestSizeLimitAttribute(8 * 1024));
        wall.MapGet("/", async (WallTokenService tokens, CancellationToken cancellationToken) =>
            TypedResults.Ok(await tokens.ListAsync(cancellationToken))
        );
        wall.MapPost("/", AddAsync).RequireRecentSignIn().ProducesProblem(409);
        wall.MapDelete("/{id:guid}", RemoveAsync).ProducesProblem(404);
    }

    private static async Task<Results<Created<NewWallToken>, ProblemHttpResult>> AddAsync(
        CreateWallTokenRequest request,
        CurrentUser user,
        WallTokenService tokens,
        CancellationToken cancellationToken
    ) =>
        await tokens.AddAsync(request.Name.Trim(), request.Days, user.Name, cancellationToken) is { } token
            ? TypedResults.Created($"/api/wall/{token.Id}", token)
            : AuthApi.Problem(
                409,
                "WALL_FULL",
                "Too many wall links",
                $"The limit of {WallTokenService.MaxTokens} wall links has been reached. Remove one first."
            );

    private static async Task<Results<NoContent, ProblemHttpResult>> RemoveAsync(
        Guid id,
        CurrentUser user,
        WallTokenService tokens,
        CancellationToken cancellationToken
    ) =>
        await tokens.RemoveAsync(id, user.Name, cancellationToken)
            ? TypedResults.NoContent()
            : AuthApi.Problem(
                404,
                "WALL_UNKNOWN",
                "Wall link not found",
                "The token may already have been removed. GET /api/wall lists all tokens."
            );
}

public sealed record CreateWallTokenRequest
{
    [
        Required,
        Pattern(
            @"(?=.*\S)\P{C}{1,64}",
            ErrorMessage = "The name must be 1 to 64 characters long and must not be blank."
        )
    ]
    public required string Name { get; init; }

    /// <summary>Days until the token expires, or null for no expiry.</summary>
    [Range(1, 3650)]
    public int? Days { get; init; }
}
