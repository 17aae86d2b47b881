using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Jarvis.Safety;
using Jarvis.Server.Auth;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.Net.Http.Headers;

namespace Jarvis.Server.Gate;

/// <summary><c>POST /api/files/export</c>: a whole file of a node as the browser saves it. It is a call of <c>export_file</c> like any other,
/// which writes into the answer.</summary>
internal static class ExportApi
{
    public static void MapExportApi(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/files/export", ExportAsync)
            .WithTags("Files")
            .RequireAuthorization("viewer")
            .Produces(200, contentType: "application/octet-stream")
            .ProducesProblem(400)
            .ProducesProblem(403)
            .ProducesProblem(409)
            .WithSummary("A file of a node, whole.");

    private static async Task<Results<EmptyHttpResult, ProblemHttpResult>> ExportAsync(
        ExportRequest request,
        HttpContext http,
        SafetyKernel kernel,
        CancellationToken cancellationToken
    )
    {
        var caller = People.CallerOf(CurrentUser.From(http.User)!, kernel);
        var turn = new Turn("rest", caller.Session) { Receive = (name, size) => Begin(http.Response, name, size) };
        var outcome = await kernel.Invoker.InvokeAsync(
            "export_file",
            JsonSerializer.SerializeToUtf8Bytes(request, GateJson.Default.ExportRequest),
            caller,
            turn,
            cancellationToken
        );
        while (
            outcome is ToolOutcome.Running
            && await kernel.Invoker.EndOfAsync(outcome.AuditId, cancellationToken) is { } now
        )
        {
            outcome = now;
        }

        if (outcome is ToolOutcome.Completed)
        {
            return TypedResults.Empty;
        }

        if (!http.Response.HasStarted)
        {
            http.Response.Clear();
            return outcome is ToolOutcome.Refused
                ? Verdicts.Problem(outcome.Verdict, outcome.AuditId)
                : TypedResults.Problem(
                    (outcome as ToolOutcome.Failed)?.Why ?? "It did not come to its end.",
                    statusCode: StatusCodes.Status409Conflict,
                    extensions: [new("code", "EXPORT_FAILED"), new("auditId", outcome.AuditId)]
                );
        }

        // The browser must not take a part for the whole.
        http.Abort();
        return TypedResults.Empty;
    }

    private static Stream Begin(HttpResponse response, string name, long size)
    {
        response.ContentType = "application/octet-stream";
        response.ContentLength = size;
        response.Headers.ContentDisposition = new ContentDispositionHeaderValue("attachment")
        {
            FileNameStar = name,
        }.ToString();
        return response.Body;
    }
}

/// <summary>As <c>export_file</c> takes it.</summary>
public sealed record ExportRequest([property: Required] string Node, [property: Required] string Path, string? Cluster);
