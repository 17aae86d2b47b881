using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Automation.Jobs;

/// <summary>Shortcuts for tests of jobs.</summary>
internal static class JobTestSupport
{
    public const string Tool = "run_job";
    public const string Template = "local:vztmpl/debian-13-standard_13.1-2_amd64.tar.zst";

    public static object Job(params (string Tool, object Args)[] steps) =>
        new { title = "Upkeep", steps = steps.Select(step => new { tool = step.Tool, args = step.Args }) };

    public static Task<JsonElement> FinishJobAsync(this ToolRig rig, JsonElement run) =>
        rig.WaitForRunAsync(run, TimeSpan.FromSeconds(2));

    /// <summary>Approves the job once, and returns its outcome.</summary>
    public static async Task<JsonElement> RunJobAsync(this ToolRig rig, object job)
    {
        var run = await rig.ApproveAsync(Tool, job);
        Assert.True(run.TryGetProperty("outcome", out _), run.ToString());
        return await rig.FinishJobAsync(run);
    }

    /// <summary>Approves the job once, and requires that all of its steps are verified.</summary>
    public static async Task<JsonElement> CompleteJobAsync(this ToolRig rig, object job)
    {
        var outcome = await rig.RunJobAsync(job);
        Assert.True(outcome.GetProperty("outcome").ValueEquals("completed"), outcome.ToString());
        Assert.True(
            outcome.GetProperty("verification").GetProperty("state").ValueEquals("verified"),
            outcome.ToString()
        );
        return outcome;
    }

    public static async Task<JsonElement> PlanJobAsync(this ToolRig rig, object job)
    {
        var (status, answer) = await rig.PreviewAsync(Tool, job);
        Assert.True(status is HttpStatusCode.OK, answer.ToString());
        return answer.GetProperty("plan");
    }

    public static async Task<JsonElement> GetReportAsync(this ToolRig rig, JsonElement run) =>
        (await rig.Cluster.RequestAsync($"/api/jobs/{run.GetProperty("auditId")}")).GetProperty("report");

    /// <summary>Returns one field of each step of a plan or a report.</summary>
    public static IEnumerable<string> ListSteps(this JsonElement parent, string field) =>
        parent.GetProperty("steps").EnumerateArray().Select(step => step.GetProperty(field).ToString());

    public static async Task<string> GetPowerAsync(this ToolRig rig, int vmid) =>
        string.Join(' ', (await rig.GetGuestStatesAsync())[vmid].Split(' ')[..2]);
}
