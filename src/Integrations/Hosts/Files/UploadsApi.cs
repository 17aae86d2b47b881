using System.Security.Claims;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Jarvis.Integrations.Hosts;

/// <summary>
/// <c>/api/files/uploads</c>: receives the content that <c>upload_file</c> and <c>upload_iso</c> write. Content is read
/// only if a tool is waiting for it.
/// </summary>
internal static class UploadsApi
{
    public static void MapUploadsApi(this IEndpointRouteBuilder app)
    {
        var uploads = app.MapGroup("/api/files/uploads").WithTags("Files").RequireAuthorization("operator");
        uploads
            .MapGet("/{id}", (string id, ClaimsPrincipal user, UploadBroker waiting) =>
                waiting.IsPending(user.Identity?.Name ?? "", id)
            )
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("Checks whether a tool is waiting for this upload from the current user.");
        uploads
            .MapPut("/{id}", UploadAsync)
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .Accepts<Stream>("application/octet-stream")
            .ProducesProblem(404)
            .AllowScoped(ScopeAccess.WholeClusters)
            .WithSummary("Uploads the content. The tool run reports the result of the write.");
    }

    private static async Task<Results<NoContent, ProblemHttpResult>> UploadAsync(
        string id,
        HttpRequest request,
        ClaimsPrincipal user,
        UploadBroker uploadBroker
    ) =>
        await uploadBroker.ProvideAsync(user.Identity?.Name ?? "", id, request.Body)
            ? TypedResults.NoContent()
            : ApiError
                .NotFound(
                    "UPLOAD_NOT_WANTED",
                    "No upload is waiting for this file. Send it after the upload has been approved and is running."
                )
                .ToProblem();
}
