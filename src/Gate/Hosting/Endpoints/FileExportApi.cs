using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Gate.Hosting;

/// <summary>
/// <c>POST /api/files/export</c>: downloads a file from a node. It is an ordinary <c>export_file</c> call that writes
/// to the response.
/// </summary>
internal static class FileExportApi
{
    public static void MapFileExportApi(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/files/export", ExportAsync)
            .WithTags("Files")
            .RequireAuthorization("operator")
            .Produces<Stream>(200, contentType: "application/octet-stream")
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("Downloads a file from a node, without redaction.");

    private static async Task<Results<EmptyHttpResult, ProblemHttpResult>> ExportAsync(
        ExportRequest request,
        HttpContext http,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    )
    {
        var caller = CallerFactory.CreateOperator(CurrentUser.From(http.User)!, kernel);
        var turn = new Turn("rest", caller.Session)
        {
            Receive = (name, size) => http.Response.StartDownload(name, size),
        };
        var outcome = await kernel.Invoker.InvokeAsync(
            "export_file",
            JsonSerializer.SerializeToUtf8Bytes(request, GateJson.Default.ExportRequest),
            caller,
            turn,
            cancellationToken
        );
        while (
            outcome is ToolOutcome.Running
            && await kernel.Invoker.EndOfAsync(outcome.AuditId, cancellationToken) is { } latest
        )
        {
            outcome = latest;
        }

        if (outcome is ToolOutcome.Completed)
        {
            return TypedResults.Empty;
        }

        if (!http.Response.HasStarted)
        {
            http.Response.Clear();
            if (outcome is ToolOutcome.Refused)
            {
                return VerdictResults.Problem(outcome.Verdict, outcome.AuditId);
            }

            var reason = (outcome as ToolOutcome.Failed)?.Why ?? "The export did not complete.";
            var problem = ApiError.Conflict("EXPORT_FAILED", reason).ToProblem();
            problem.ProblemDetails.Extensions["auditId"] = outcome.AuditId;
            return problem;
        }

        // Abort the connection, so that the browser does not save a partial file as complete.
        http.Abort();
        return TypedResults.Empty;
    }
}

/// <summary>The arguments of <c>export_file</c>.</summary>
public sealed record ExportRequest([property: Required] string Node, [property: Required] string Path, string? Cluster);
