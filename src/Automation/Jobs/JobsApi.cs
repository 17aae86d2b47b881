using System.Security.Claims;
using System.Text.Json.Nodes;
using Jarvis.Gate.Hosting;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Auth;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Jarvis.Automation.Jobs;

/// <summary>The <c>/api/jobs</c> endpoints. The <c>run_job</c> tool starts a job, because that needs an approval.</summary>
internal static class JobsApi
{
    private static readonly ApiError NotFound = ApiError.NotFound(
        "JOB_UNKNOWN",
        "The job was not found or belongs to another user."
    );

    public static void MapJobs(this IEndpointRouteBuilder app)
    {
        var jobs = app.MapGroup("/api/jobs")
            .WithTags("Jobs")
            .AddEndpointFilter(VerdictResults.HandleStoreUnavailableAsync)
            .ProducesProblem(404)
            .ProducesProblem(503);
        jobs.MapGet("/{id:maxlength(64)}", GetAsync)
            .RequireAuthorization("operator")
            .AllowScoped()
            .WithSummary("Returns the steps of a job with their results, and the job that undoes them.");
        jobs.MapGet("/{id:maxlength(64)}/runbook", GetRunbookDraft)
            .RequireAuthorization("admin")
            .WithSummary("Drafts a runbook from the steps of a job.");
    }

    private static async Task<Results<Ok<JobView>, ProblemHttpResult>> GetAsync(
        string id,
        ClaimsPrincipal user,
        SafetyKernel kernel,
        JobReporter reporter,
        NewGuestAddressReader addresses,
        CancellationToken cancellationToken
    ) =>
        reporter.Find(id, GetCaller(user, kernel)) is { } view
            ? TypedResults.Ok(view with { Report = await addresses.AddAsync(view.Report, cancellationToken) })
            : NotFound.ToProblem();

    private static Results<Ok<JobRunbookDraft>, ProblemHttpResult> GetRunbookDraft(
        string id,
        ClaimsPrincipal user,
        SafetyKernel kernel
    )
    {
        if (kernel.Jobs.Find(id, GetCaller(user, kernel)) is not { } job)
        {
            return NotFound.ToProblem();
        }

        var calls =
            from step in job.Steps
            let tool = kernel.Invoker.Catalogue.Find(step.Tool)
            where tool is not null
            select new RecordedCall(tool, JsonNode.Parse(step.Arguments)!.AsObject());
        var title = (string)JsonNode.Parse(job.Arguments)!["title"]!;
        return TypedResults.Ok(new JobRunbookDraft(RunbookDraftWriter.Write(title, [.. calls])));
    }

    private static Caller.Operator GetCaller(ClaimsPrincipal user, SafetyKernel kernel) =>
        CallerFactory.CreateOperator(CurrentUser.From(user)!, kernel);
}
