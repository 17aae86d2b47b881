using System.Security.Claims;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Server.Ssh;

/// <summary><c>/api/files/uploads</c>: how the content of a file comes here that <c>upload_file</c> writes. It opens nothing by itself: what no
/// tool waits for is not read.</summary>
internal static class UploadsApi
{
    public static void MapUploadsApi(this IEndpointRouteBuilder app)
    {
        var uploads = app.MapGroup("/api/files/uploads").WithTags("Files").RequireAuthorization("operator");
        uploads
            .MapGet("/{id}", (string id, ClaimsPrincipal user, Uploads waiting) =>
                waiting.IsWanted(user.Identity?.Name ?? "", id)
            )
            .WithSummary("Whether a tool waits for this content of yours now.");
        uploads
            .MapPut("/{id}", GiveAsync)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<Stream>("application/octet-stream")
            .ProducesProblem(404)
            .WithSummary("Gives it; how the writing ended is the run's to tell.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> GiveAsync(
        string id,
        HttpRequest request,
        ClaimsPrincipal user,
        Uploads uploads
    ) =>
        await uploads.GiveAsync(user.Identity?.Name ?? "", id, request.Body)
            ? TypedResults.NoContent()
            : TypedResults.Problem(
                "No tool waits for this file. It is sent once upload_file was approved and runs.",
                statusCode: StatusCodes.Status404NotFound,
                extensions: [new("code", "UPLOAD_NOT_WANTED")]
            );
}
