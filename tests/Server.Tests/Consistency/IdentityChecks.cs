using System.Text.Json;
using Jarvis.Integrations.Clusters;

namespace Jarvis.Server.Tests.Consistency;

/// <summary>No page, message, report or answer shows a guest's former name, or counts a guest that is gone.</summary>
internal static class IdentityChecks
{
    /// <summary>The lists whose rows have a VMID, and the property with the guest's name.</summary>
    private static readonly (string Path, string Property)[] GuestLists =
    [
        ("/api/apps", "guestName"),
        ("/api/backups/coverage", "name"),
        ("/api/backups/drills", "name"),
        ("/api/guest-updates", "name"),
    ];

    /// <summary>These are only about the guests that exist.</summary>
    private static readonly string[] CurrentPages =
    [
        "/api/alerts?active=true",
        "/api/backups/coverage",
        "/api/findings",
        "/api/monitor/health",
        "/api/problems",
        "/api/status",
    ];

    /// <summary>These can name a deleted guest, by its last name.</summary>
    private static readonly string[] OtherPages =
    [
        "/api/findings/report",
        "/api/monitor/windows",
        "/api/problems?state=resolved",
        "/api/schedules",
        "/api/schedules/runs",
        "/api/service-checks",
        "/api/standing-requests",
    ];

    private static readonly string[] Questions = ["what is wrong?", "show the recommendations"];

    public static async Task<List<string>> RunAsync(ConsistencyWorld world, List<JsonElement> messages)
    {
        if (world.FormerNames.Count == 0)
        {
            return [];
        }

        return
        [
            .. await FindFormerNamesAsync(world, messages),
            .. await CheckGuestListsAsync(world),
            .. await CheckCountsAsync(world),
            .. await CheckSuccessorsAsync(world),
        ];
    }

    private static async Task<List<string>> FindFormerNamesAsync(ConsistencyWorld world, List<JsonElement> messages)
    {
        List<string> errors = [];
        var renamed = world.FormerNames.FindAll(name => !name.WasDeleted);
        foreach (var path in CurrentPages.Concat(OtherPages))
        {
            var names = CurrentPages.Contains(path) ? world.FormerNames : renamed;
            Find(path, ListCurrentTexts(await world.GetAsync(path)), names);
        }

        foreach (var question in Questions)
        {
            Find($"the answer to \"{question}\"", [await world.ChatAsync(question)], world.FormerNames);
        }

        Find("MCP", [await world.CallMcpAsync("get_recommendations")], world.FormerNames);
        foreach (var message in messages)
        {
            var at = message.GetProperty("at").GetDateTimeOffset();
            Find("a new message", [message.GetText("title")!], renamed.FindAll(name => name.At < at));
        }

        return errors;

        void Find(string source, IEnumerable<string> texts, List<FormerName> names) =>
            errors.AddRange(
                from text in texts.Distinct()
                from name in names
                where text.Contains(name.DisplayName, StringComparison.Ordinal)
                select $"{source} still has {name.DisplayName}: {text}"
            );
    }

    /// <summary>Leaves out what is history: quoted events, and the messages of past runs.</summary>
    private static IEnumerable<string> ListCurrentTexts(JsonElement element) =>
        element.ValueKind switch
        {
            JsonValueKind.Object when element.TryGetProperty("kind", out var kind) && $"{kind}" is "event" => [],
            JsonValueKind.Object => element
                .EnumerateObject()
                .Where(property => property.Name is not "message")
                .SelectMany(property => ListCurrentTexts(property.Value)),
            JsonValueKind.Array => element.EnumerateArray().SelectMany(ListCurrentTexts),
            _ => element.ListStrings(),
        };

    private static async Task<List<string>> CheckGuestListsAsync(ConsistencyWorld world)
    {
        List<string> errors = [];
        foreach (var (path, property) in GuestLists)
        {
            errors.AddRange(
                from row in await world.ListAsync(path)
                let guest = world.Rig.Snapshot.Guest(row.GetProperty("vmid").GetInt32())
                where guest is not null && row.GetText(property) != guest.Name
                select $"{path} calls {guest.DisplayName} {row.GetText(property)}"
            );
        }

        return errors;
    }

    /// <summary>The recommendations, their buttons and both reports count the guests of the Backups page.</summary>
    private static async Task<List<string>> CheckCountsAsync(ConsistencyWorld world)
    {
        var page = await world.GetAsync("/api/findings");
        var report = (await world.GetAsync("/api/findings/report")).GetProperty("clusters")[0];
        var coverage = await world.ListAsync("/api/backups/coverage");
        var existing = coverage.Select(guest => guest.GetProperty("vmid").GetInt32()).ToHashSet();
        var items = List(page, "items").FindAll(item => item.GetText("state") is not "dismissed");
        List<(string Subject, int Actual, int Expected)> counts =
        [
            ("the report's recommendations", List(report, "recommendations").Sum(GetCount), items.Count),
            (
                "the report's guests without a backup",
                List(report.GetProperty("backups"), "unprotected").Count,
                coverage.Count(guest => guest.GetText("protection") is not ("ok" or "unknown" or "ignored"))
            ),
            .. from top in List(report, "topRecommendations")
            where top.GetText("title") is "No recent backup"
            select ("the report's top recommendation", GetCount(top), items.Count(IsMissingBackup)),
            .. from scan in List(page, "reports")
            select ("the health check's report", scan.GetProperty("recommendations").GetInt32(), items.Count),
            .. from item in items
            where item.TryGetProperty("guests", out _)
            select (item.GetText("summary")!, GetCount(item.GetProperty("guests")), List(item, "evidence").Count),
        ];
        return
        [
            .. from count in counts
            where count.Actual != count.Expected
            select $"{count.Subject}: {count.Actual} instead of {count.Expected}",
            .. from item in items
            from vmid in ListGuests(item).Distinct()
            where !existing.Contains(vmid)
            select $"a recommendation or its button has the deleted guest {vmid}: {item.GetText("summary")}",
        ];

        static int GetCount(JsonElement element) => element.GetProperty("count").GetInt32();

        static bool IsMissingBackup(JsonElement item) => item.GetText("kind") is "no-backup";
    }

    /// <summary>A guest with a reused VMID has no problem, recommendation or schedule from before it was created.</summary>
    private static async Task<List<string>> CheckSuccessorsAsync(ConsistencyWorld world)
    {
        List<string> errors = [];
        foreach (var (vmid, createdAt) in world.ReusedAt)
        {
            if (world.Rig.Snapshot.Guest(vmid) is not { } guest)
            {
                continue;
            }

            foreach (var row in await world.ListAsync($"/api/problems?state=resolved&target={guest.Ref}"))
            {
                Report(row, "since");
            }

            foreach (var (path, time) in new[] { ("problems?state=resolved", "since"), ("schedules", "createdAt") })
            {
                (await world.ListAsync($"/api/{path}")).FindAll(NamesGuest).ForEach(row => Report(row, time));
            }

            (await world.ListAsync("/api/findings"))
                .FindAll(NamesGuest)
                .ForEach(row => Report(row, row.GetText("updatedAt") is null ? "foundAt" : "updatedAt"));

            bool NamesGuest(JsonElement row) =>
                row.ListStrings().Any(text => text.Contains(guest.DisplayName, StringComparison.Ordinal));

            void Report(JsonElement row, string time)
            {
                if (row.GetText(time) is not null && row.GetProperty(time).GetDateTimeOffset() < createdAt)
                {
                    errors.Add($"{guest.DisplayName} has inherited: {row}");
                }
            }
        }

        return errors;
    }

    /// <summary>Returns the guests that a recommendation is about, and those that its buttons change.</summary>
    private static List<int> ListGuests(JsonElement item)
    {
        var fixes = List(item, "proposals")
            .Append(item.GetProperty("proposal"))
            .Where(fix => fix.ValueKind is JsonValueKind.Object)
            .SelectMany(fix => JsonElement.Parse(fix.GetText("arguments")!).EnumerateObject());
        List<int> vmids = ResourceRef.Parse(item.GetText("target")).Vmid is { } target ? [target] : [];
        foreach (var argument in fixes)
        {
            if (argument.Name is "guest")
            {
                vmids.Add(argument.Value.GetInt32());
            }
            else if (argument.Name is "guests")
            {
                vmids.AddRange(argument.Value.EnumerateArray().Select(vmid => vmid.GetInt32()));
            }
        }

        return vmids;
    }

    private static List<JsonElement> List(JsonElement parent, string name) =>
        [.. parent.GetProperty(name).EnumerateArray()];
}
