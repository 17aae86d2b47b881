using System.Net;
using System.Text.Json;
using Jarvis.Automation.Schedules;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Platform.Events;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Automation.Schedules;

/// <summary>Shortcuts for tests of schedules and their runs.</summary>
internal static class ScheduleTestSupport
{
    public static async Task<ToolRig> StartAsync() =>
        new()
        {
            Cluster = await ClusterRig.StartAsync(
                [1],
                [("Auth:AccessMinutes", "60")],
                workers: WorkerGroups.Automation
            ),
        };

    public static DateTimeOffset GetNow(this ToolRig rig) => rig.Cluster.Server.Time.GetUtcNow();

    public static string InSeconds(this ToolRig rig, int seconds) =>
        $"{rig.GetNow().AddSeconds(seconds):yyyy-MM-ddTHH:mm:ssZ}";

    public static ScheduleStore GetStore(this ToolRig rig) =>
        rig.Cluster.Server.Services.GetRequiredService<ScheduleStore>();

    public static object Request(string tool, object args, string schedule) =>
        new
        {
            tool,
            args,
            schedule,
            time_zone = "UTC",
        };

    public static async Task<string> ScheduleAsync(
        this ToolRig rig,
        string tool,
        object args,
        string schedule,
        string? bearer = null
    )
    {
        var answer = await rig.RunAsync("create_schedule", Request(tool, args, schedule), confirmed: true, bearer);
        return answer.GetProperty("result").GetProperty("id").GetString()!;
    }

    /// <summary>Advances the clock until the runs, oldest first, meet the condition.</summary>
    public static async Task<List<ScheduleRunRow>> AdvanceUntilAsync(
        this ToolRig rig,
        Func<List<ScheduleRunRow>, bool> condition
    )
    {
        var deadline = rig.GetNow().AddHours(1);
        while (true)
        {
            var runs = await rig.GetStore().ListRunsAsync(null, null, 1000, ToolRig.Cancellation);
            runs.Reverse();
            if (condition(runs))
            {
                return runs;
            }

            Assert.True(rig.GetNow() < deadline, Describe(runs.TakeLast(10)));
            await rig.Cluster.Server.Time.StepAsync(GetClockStep(rig, runs));
        }
    }

    /// <summary>Copying a disk allows long steps. A plan needs short ones, because it polls and times out after 10 s.</summary>
    private static TimeSpan GetClockStep(ToolRig rig, List<ScheduleRunRow> runs)
    {
        var tasks = rig.Cluster.Clusters.Only!.Current.View.Tasks;
        if (tasks.Any(task => task is { State: TaskState.Running, Type: "vzdump" or "qmrestore" }))
        {
            return TimeSpan.FromSeconds(20);
        }

        if (runs.Exists(run => run is { FinishedAt: null, AuditId: not null }))
        {
            return TimeSpan.FromSeconds(5);
        }

        // The plan of a guest update runs several commands in a row, and each needs one step.
        return TimeSpan.FromSeconds(
            runs.Exists(run => run is { FinishedAt: null, Tool: "safe_update_guest" }) ? 0.5 : 2
        );
    }

    public static Task<List<ScheduleRunRow>> FinishRunsAsync(this ToolRig rig, int count) =>
        rig.AdvanceUntilAsync(runs => runs.Count(run => run.FinishedAt is not null) >= count);

    /// <summary>Skips time in which nothing is due.</summary>
    public static async Task JumpToAsync(this ToolRig rig, DateTimeOffset at)
    {
        await rig.Cluster.Server.Time.StepAsync(at - rig.GetNow());
    }

    public static string Describe(IEnumerable<ScheduleRunRow> runs) =>
        string.Join('\n', runs.Select(r => $"{r.DueAt:u} {r.Tool} {r.Targets}: {r.Status} {r.Message}"));

    public static void AssertSucceeded(List<ScheduleRunRow> runs) =>
        Assert.True(runs.TrueForAll(run => run.Status is ScheduleRunStatus.Succeeded), Describe(runs));

    /// <summary>Returns a node's finished tasks of one type, oldest first.</summary>
    public static async Task<List<JsonElement>> GetTasksAsync(
        this ToolRig rig,
        string node,
        string type,
        DateTimeOffset since
    ) =>
        [
            .. (
                await rig.GetFromProxmoxAsync(
                    $"/nodes/{node}/tasks?typefilter={type}&since={since.ToUnixTimeSeconds()}&limit=1000"
                )
            )
                .EnumerateArray()
                .Reverse(),
        ];

    /// <summary>Advances the clock until there are this many events of the type, and returns them.</summary>
    public static async Task<List<EventRow>> WaitForEventsAsync(this ToolRig rig, string type, int count)
    {
        var events = rig.Cluster.Server.Services.GetRequiredService<EventLog>();
        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (true)
        {
            if (await events.ReadAfterAsync(0, type, 1000, timeout.Token) is var rows && rows.Count >= count)
            {
                return [.. rows];
            }

            await rig.TickAsync();
        }
    }

    public static Task RunSqlAsync(this ToolRig rig, string sql) =>
        rig
            .Cluster.Server.Services.GetRequiredService<AppDb>()
            .WriteAsync(connection => connection.Run(sql), ToolRig.Cancellation);

    public static async Task<HttpStatusCode> GetStatusAsync(
        this ToolRig rig,
        HttpMethod method,
        string path,
        object? body = null,
        string? bearer = null
    )
    {
        using var response = await rig.Cluster.RequestAsync(method, path, body, bearer);
        return response.StatusCode;
    }

    public static async Task<List<JsonElement>> ListAsync(this ToolRig rig, string path, string? bearer = null)
    {
        using var response = await rig.Cluster.RequestAsync(HttpMethod.Get, path, bearer: bearer);
        var body = JsonElement.Parse(await response.Content.ReadAsStringAsync(ToolRig.Cancellation));
        return [.. body.GetProperty("items").EnumerateArray()];
    }
}
