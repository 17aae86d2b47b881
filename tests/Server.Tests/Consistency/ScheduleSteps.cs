using System.Globalization;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>What the steps did to the account of <see cref="ScheduleSteps.User"/>.</summary>
internal sealed class TenantState
{
    public bool Exists { get; set; }

    /// <summary>When the account lost all guests except dns (101).</summary>
    public DateTimeOffset? NarrowedAt { get; set; }

    /// <summary>The schedules of the current account.</summary>
    public List<string> Schedules { get; } = [];

    /// <summary>The schedules of deleted accounts, with the time of the deletion.</summary>
    public Dictionary<string, DateTimeOffset> Orphans { get; } = new(StringComparer.Ordinal);
}

/// <summary>The schedule actions and account changes of the consistency test, and their invariants.</summary>
internal static class ScheduleSteps
{
    public const string User = "tenant";
    private const string Schedules = "/api/schedules";

    public static async Task<string?> ScheduleSnapshotsAsync(ConsistencyWorld world)
    {
        await AddUserAsync(world);
        var schedule = new
        {
            tool = "create_snapshot",
            args = new
            {
                selector = new { tag = "prod" },
                keep = 1,
                name = $"s{world.Random.Next(1_000_000)}",
            },
            schedule = "*/2 * * * *",
        };
        var answer = await world.SendAsync(
            HttpMethod.Post,
            "/api/tools/execute",
            new
            {
                tool = "create_schedule",
                args = schedule,
                confirmed = true,
            },
            User
        );
        world.Tenant.Schedules.Add(answer.GetProperty("result").GetText("id")!);
        return $"{User} schedules snapshots of the tag prod";
    }

    public static async Task<string?> PauseOrResumeAsync(ConsistencyWorld world)
    {
        if (world.Tenant.Schedules.Count == 0)
        {
            return null;
        }

        var schedule = world.Pick(await world.ListAsync(Schedules, User));
        var paused = !schedule.GetProperty("paused").GetBoolean();
        await world.SendAsync(HttpMethod.Patch, $"{Schedules}/{schedule.GetText("id")}", new { paused }, User);
        return $"{User} {(paused ? "pauses" : "resumes")} a schedule";
    }

    public static async Task<string?> DeleteScheduleAsync(ConsistencyWorld world)
    {
        if (world.Tenant.Schedules is not [var id, ..])
        {
            return null;
        }

        await world.SendAsync(HttpMethod.Delete, $"{Schedules}/{id}", user: User);
        world.Tenant.Schedules.Remove(id);
        return $"{User} deletes a schedule";
    }

    public static async Task<string?> NarrowScopeAsync(ConsistencyWorld world)
    {
        if (world.Tenant is not { Exists: true, NarrowedAt: null } tenant)
        {
            return null;
        }

        await world.SendAsync(
            HttpMethod.Patch,
            $"/api/users/{User}",
            new { scope = new { tags = (string[])["network"] } }
        );
        world.DropSession(User);
        tenant.NarrowedAt = world.Rig.Now;
        return $"the scope of {User} is narrowed";
    }

    public static async Task<string?> DeleteUserAsync(ConsistencyWorld world)
    {
        if (world.Tenant is not { Exists: true } tenant)
        {
            return null;
        }

        await world.SendAsync(HttpMethod.Delete, $"/api/users/{User}");
        world.DropSession(User);
        tenant.Schedules.ForEach(id => tenant.Orphans[id] = world.Rig.Now);
        tenant.Schedules.Clear();
        (tenant.Exists, tenant.NarrowedAt) = (false, null);
        return $"{User} is deleted";
    }

    public static async Task<string?> AddUserAsync(ConsistencyWorld world)
    {
        if (world.Tenant.Exists)
        {
            return null;
        }

        var user = new
        {
            name = User,
            role = "operator",
            password = TestServer.Password,
            scope = new { tags = (string[])["prod", "network"] },
        };
        await world.SendAsync(HttpMethod.Post, "/api/users", user);
        world.Tenant.Exists = true;
        return $"an account named {User} is created";
    }

    /// <summary>Returns the broken invariants, and adds the texts of the runs to those that are checked.</summary>
    public static async Task<List<string>> CheckAsync(ConsistencyWorld world, List<string> texts)
    {
        var tenant = world.Tenant;
        var runs = await world.ListAsync($"{Schedules}/runs");
        texts.AddRange(runs.Select(run => run.GetText("message") ?? ""));
        List<string> errors = [];
        if (runs.DistinctBy(run => (run.GetText("scheduleId"), run.GetText("dueAt"))).Count() != runs.Count)
        {
            errors.Add("a scheduled run was repeated");
        }

        if (tenant.Exists)
        {
            var visible = (await world.ListAsync(Schedules, User)).Select(schedule => schedule.GetText("id")!);
            var withRuns = (await world.ListAsync($"{Schedules}/runs", User)).Select(run => run.GetText("scheduleId"));
            if (!visible.ToHashSet().SetEquals(tenant.Schedules) || withRuns.Except(tenant.Schedules).Any())
            {
                errors.Add($"{User} does not see exactly the schedules of the current account");
            }
        }

        errors.AddRange(
            from schedule in await world.ListAsync(Schedules)
            let isStopped = schedule.GetText("pausedReason") is not null && schedule.GetText("nextRunAt") is null
            where isStopped != tenant.Orphans.ContainsKey(schedule.GetText("id")!)
            select $"the state of a schedule of {schedule.GetText("createdBy")} does not follow its account"
        );
        foreach (var run in runs)
        {
            var (id, status, message) = (
                run.GetText("scheduleId")!,
                run.GetText("status"),
                run.GetText("message") ?? ""
            );
            var dueAt = DateTimeOffset.Parse(run.GetText("dueAt")!, CultureInfo.InvariantCulture);
            if (tenant.Orphans.TryGetValue(id, out var deletedAt) && dueAt > deletedAt)
            {
                errors.Add("the schedule of a deleted account has run");
            }

            if (status is "failed" or "refused" && message.Contains("is locked", StringComparison.Ordinal))
            {
                errors.Add($"a run was lost to a lock: {message}");
            }

            if (
                status is "succeeded"
                && tenant.Schedules.Contains(id)
                && dueAt > tenant.NarrowedAt
                && run.GetText("targets") is not "dns (101)"
            )
            {
                errors.Add($"a run claims guests outside its owner's scope: {run.GetText("targets")}");
            }
        }

        return errors;
    }
}
