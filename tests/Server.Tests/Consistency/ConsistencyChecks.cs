using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Integrations.Clusters;
using Jarvis.Server.Tests.Assistant.Chat;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>What must hold after every step. Each check returns the disagreements that it finds.</summary>
internal sealed partial class ConsistencyChecks(ConsistencyWorld world, MeasurementCheck measurements)
{
    private static readonly string[] InternalNames =
    [
        .. ProductCatalogue
            .Instance.Tools.Select(tool => tool.Name)
            .Where(name => name.Contains('_', StringComparison.Ordinal)),
    ];

    /// <summary>The paths that a web test checks against the router, with <c>x1</c> for an ID and <c>lab</c> for a cluster.</summary>
    private static readonly HashSet<string> KnownLinks =
    [
        .. File.ReadLines(Path.Combine(TestEncoderModel.FindRepositoryRoot(), "web/tests/support/serverLinks.gen.tsv"))
            .Select(line => line.Split('\t')[^1]),
    ];

    private readonly List<string> _texts = [];
    private readonly HashSet<string> _checkedLinks = [];
    private int _refusalCount;

    public async Task<List<string>> RunAsync()
    {
        _texts.Clear();
        var problems = await world.ListAsync("/api/problems");
        var messages = world
            .Webhook.Requests.Select(request => JsonElement.Parse(request.Body!.ToJsonString()))
            .ToList();
        return
        [
            .. await CheckCountsAsync(problems),
            .. await StatusSummaryCheck.RunAsync(world, problems, _texts),
            .. await CheckMessagesAsync(problems, messages),
            .. await MessageCountCheck.RunAsync(world, messages),
            .. CheckSeverities(messages),
            .. await CheckLinksAsync(problems, messages),
            .. await CheckBackupsAsync(),
            .. CheckBackupCauses(problems),
            .. await CheckScopeAsync(problems),
            .. await CheckRefusalsAsync(),
            .. await CheckFalseAlarmsAsync(),
            .. await measurements.RunAsync(),
            .. await ScheduleSteps.CheckAsync(world, _texts),
            .. await ActivityChecks.CheckAsync(world, _texts),
            .. await ActivityChecks.CheckScopeAsync(world),
            .. await HaSteps.CheckAsync(world),
            .. await PowerSteps.CheckAsync(world),
            .. await AppSteps.CheckAsync(world, _texts),
            .. TelegramSteps.Check(world, problems, _texts),
            .. await IdentityChecks.RunAsync(world, messages),
            .. await CheckTextsAsync(problems, messages),
        ];
    }

    private async Task<IEnumerable<string>> CheckCountsAsync(List<JsonElement> problems)
    {
        var health = (await world.ListAsync("/api/monitor/health"))[0];
        var chat = await world.ChatAsync("what is wrong?");
        _texts.Add(chat);
        var chatCount = ChatCount().Match(chat).Groups[1].Value;
        var counts = new Dictionary<string, int>
        {
            ["the cluster's list"] = (await world.GetAsync($"/api/problems?cluster={world.Rig.Lab}"))
                .GetProperty("count")
                .GetInt32(),
            ["the health state"] = health.GetProperty("state").GetProperty("problemCount").GetInt32(),
            ["the health rows"] = health.GetProperty("problems").GetArrayLength(),
            ["the chat"] = chatCount.Length == 0 ? 0 : int.Parse(chatCount, CultureInfo.InvariantCulture),
            ["MCP"] = (await world.CallMcpAsync("get_problems")).Split("\"advice\"").Length - 1,
        };
        return counts
            .Where(count => count.Value != problems.Count)
            .Select(count => $"{count.Key} has {count.Value} problems instead of {problems.Count}");
    }

    /// <summary>Each problem with an alert has one open message, and no other message is open.</summary>
    private async Task<IEnumerable<string>> CheckMessagesAsync(List<JsonElement> problems, List<JsonElement> messages)
    {
        List<string> open = [];

        // A single report, such as that of a failed scheduled run or a shutdown, has its event's thread and no end.
        var threads = messages
            .Where(m => m.GetText("kind") is "problem")
            .GroupBy(m => m.GetText("thread")!)
            .Where(thread => thread.Key.Split(' ') is not ["event" or "power", _]);
        foreach (var thread in threads)
        {
            if (!thread.Last().GetProperty("over").GetBoolean() && !world.Silenced.Contains(thread.Key))
            {
                open.Add((await world.GetAsync($"/api/problems/{thread.Key}")).GetProperty("problem").GetText("id")!);
            }
        }

        var notified = problems.Where(p =>
            p.GetText("since") is not null && !world.Silenced.Contains(p.GetText("id")!)
        );
        return
        [
            .. notified
                .Where(p => !open.Contains(p.GetText("id")!))
                .Select(p => $"no open message for: {p.GetText("title")}"),
            .. open.Except(problems.Select(p => p.GetText("id")))
                .Select(id => $"the message of the ended problem {id} is still open"),
        ];
    }

    private static IEnumerable<string> CheckSeverities(List<JsonElement> messages) =>
        messages
            .Where(m => m.GetText("severity") is "critical" && !m.GetProperty("over").GetBoolean())
            .Where(m => m.ListStrings().Any(text => text.Contains("No longer critical", StringComparison.Ordinal)))
            .Select(m => $"a critical message says that it is no longer critical: {m.GetText("title")}");

    private async Task<IEnumerable<string>> CheckLinksAsync(List<JsonElement> problems, List<JsonElement> messages)
    {
        List<string> errors = [];
        foreach (var link in messages.Select(m => new Uri(m.GetText("url")!).PathAndQuery).Where(_checkedLinks.Add))
        {
            var id = LinkId().Match(link).Value;
            if (
                !KnownLinks.Contains(
                    LinkId().Replace(link, "x1").Replace(world.Rig.Lab, "lab", StringComparison.Ordinal)
                )
            )
            {
                errors.Add($"no page has the path {link}");
            }
            else if (id.Length > 0)
            {
                await world.GetAsync(
                    link.StartsWith("/approvals", StringComparison.Ordinal)
                        ? $"/api/approvals/{id}"
                        : $"/api/problems/{id}"
                );
            }
        }

        foreach (var problem in problems)
        {
            var id = problem.GetText("id");
            foreach (
                var key in new[] { id, problem.GetText("alertId"), problem.GetText("incidentId") }
                    .OfType<string>()
                    .Distinct()
            )
            {
                // A problem without an alert has no history, and can end after the list was read. A recheck tells.
                if (await world.FindAsync($"/api/problems/{Uri.EscapeDataString(key)}") is not { } history)
                {
                    errors.Add($"{key} is listed, but not found: {problem.GetText("title")}");
                    continue;
                }

                _texts.AddRange(history.GetProperty("events").ListStrings());
                if (history.GetProperty("problem").GetText("id") != id)
                {
                    errors.Add($"{key} does not lead to: {problem.GetText("title")}");
                }
            }

            foreach (
                var target in problem
                    .GetProperty("affected")
                    .EnumerateArray()
                    .Select(resource => resource.GetText("target")!)
            )
            {
                if (
                    !Exists(target)
                    || !(await world.ListAsync($"/api/problems?target={target}")).Exists(p => p.GetText("id") == id)
                )
                {
                    errors.Add($"the page of {target} does not show: {problem.GetText("title")}");
                }
            }
        }

        return errors;
    }

    /// <summary>A cancelled backup is not a problem, so it cannot be the cause of one.</summary>
    private static IEnumerable<string> CheckBackupCauses(List<JsonElement> problems) =>
        problems
            .Where(p => p.GetText("kind") is "backup-failed")
            .Where(p => p.GetText("cause")?.Contains("The task was interrupted", StringComparison.Ordinal) is true)
            .Select(p => $"a cancelled backup is named as the cause of: {p.GetText("title")}");

    /// <summary>Coverage, the alerts and the health check agree on each guest.</summary>
    private async Task<IEnumerable<string>> CheckBackupsAsync()
    {
        var coverage = await world.ListAsync("/api/backups/coverage");
        _texts.AddRange(coverage.Select(guest => guest.GetText("reason") ?? ""));
        var failed = coverage
            .Where(guest => guest.GetText("lastResult") is "failed")
            .Select(guest => $"guest/{guest.GetProperty("vmid")}")
            .ToHashSet();
        var reported = (await world.ListAsync("/api/alerts?active=true"))
            .Where(alert => alert.GetText("kind") is "backup-failed")
            .Select(alert => alert.GetText("target")!)
            .Where(target => ResourceRef.Parse(target).Kind is ResourceKind.Guest);
        failed.SymmetricExceptWith(reported);

        // A retry is the last attempt while it runs, and the alert waits for its result.
        failed.ExceptWith(
            coverage
                .Where(guest => guest.GetText("lastResult") is "running")
                .Select(guest => $"guest/{guest.GetProperty("vmid")}")
        );
        var failedTests = coverage
            .Where(guest =>
                guest.GetProperty("causes").EnumerateArray().Any(c => c.GetText("kind") is "restoreTestFailed")
            )
            .Select(guest => $"guest/{guest.GetProperty("vmid")}")
            .ToHashSet();
        failedTests.SymmetricExceptWith(
            (await world.ListAsync("/api/alerts?active=true"))
                .Where(alert => alert.GetText("kind") is "backup-restore-test")
                .Select(alert => alert.GetText("target")!)
        );
        var isProtected = coverage
            .Where(guest => guest.GetText("protection") is "ok")
            .Select(guest => $"guest/{guest.GetProperty("vmid")}");
        var saidToHaveNone = (await world.ListAsync("/api/findings"))
            .Where(recommendation => recommendation.GetText("kind") is "no-backup")
            .Select(recommendation => recommendation.GetText("target"));
        return
        [
            .. failed.Select(guest => $"coverage and the alerts disagree on the last backup of {guest}"),
            .. failedTests.Select(guest => $"coverage and the alerts disagree on the restore test of {guest}"),
            .. saidToHaveNone
                .Intersect(isProtected)
                .Select(guest => $"the health check says that {guest} has no backup"),
        ];
    }

    /// <summary>A user with a scope sees which of their guests have a problem, and no other guest.</summary>
    private async Task<IEnumerable<string>> CheckScopeAsync(List<JsonElement> problems)
    {
        var expected = ListGuests(problems).Intersect(["guest/100", "guest/102"]).ToHashSet();
        expected.SymmetricExceptWith(ListGuests(await world.ListAsync("/api/problems", ConsistencyWorld.ScopedUser)));
        return expected.Select(guest => $"the admin and the user with a scope disagree on {guest}");

        static IEnumerable<string> ListGuests(List<JsonElement> list) =>
            list.SelectMany(problem => problem.GetProperty("affected").EnumerateArray())
                .Select(resource => resource.GetText("target")!)
                .Where(target => ResourceRef.Parse(target).Kind is ResourceKind.Guest);
    }

    /// <summary>A user with a scope is refused what is beyond it. The refusals are checked with the other texts.</summary>
    private async Task<IEnumerable<string>> CheckRefusalsAsync()
    {
        (string Tool, object Arguments)[] calls =
        [
            ("reboot_node", new { node = "pve1" }),
            ("get_spend", new { }),
            ("destroy_vm", new { guest = 100 }),
        ];
        var (tool, arguments) = calls[_refusalCount++ % calls.Length];
        var refusal = await world.GetRefusalAsync(tool, arguments, ConsistencyWorld.ScopedUser);
        _texts.Add(refusal ?? "");
        return string.IsNullOrEmpty(refusal) ? [$"the user with a scope got no refusal for {tool}"] : [];
    }

    private async Task<IEnumerable<string>> CheckFalseAlarmsAsync() =>
        (await world.ListAsync("/api/alerts?limit=200"))
            .Where(alert => !world.Faulted.Contains(alert.GetText("target")!) && alert.GetText("cause") is null)
            .Select(alert => $"an alert without a fault: {alert.GetText("summary")}");

    private async Task<IEnumerable<string>> CheckTextsAsync(List<JsonElement> problems, List<JsonElement> messages)
    {
        // These are for the dashboard's buttons and links.
        string[] hidden = ["tool", "arguments", "taskId"];
        var recommendations = await world.ListAsync("/api/findings");
        var resolved = await world.ListAsync("/api/problems?state=resolved");
        _texts.AddRange((await world.ListAsync("/api/events?limit=100")).Select(row => row.GetText("summary")!));
        _texts.AddRange((await world.ListAsync("/api/audit/actions")).Select(row => row.GetText("detail") ?? ""));
        return problems
            .Concat(messages)
            .Concat(recommendations)
            .Concat(resolved)
            .SelectMany(element => element.ListStrings(hidden))
            .Concat(_texts)
            .Where(text =>
                InternalCode().IsMatch(text) || InternalNames.Any(name => text.Contains(name, StringComparison.Ordinal))
            )
            .Distinct()
            .Select(text => $"a text for users has an internal name: {text}");
    }

    private bool Exists(string target)
    {
        var view = world.Rig.Snapshot.View;
        return target == ResourceRef.Cluster
            || target.StartsWith("ups/", StringComparison.Ordinal) && world.Faulted.Contains(target)
            || target.StartsWith("pbs/vault", StringComparison.Ordinal)
            || view.Guests.Any(g => g.Ref == target)
            || view.Nodes.Any(n => n.Ref == target)
            || view.Storages.Any(s => s.Ref == target);
    }

    [GeneratedRegex(@"^(\d+) problems? needs? attention")]
    private static partial Regex ChatCount();

    [GeneratedRegex("[0-9a-f]{16,}")]
    private static partial Regex LinkId();

    [GeneratedRegex(@"UPID:|\b(ALLOW|DENY|CONFIRM|NEEDS?)_[A-Z_]+")]
    private static partial Regex InternalCode();
}
