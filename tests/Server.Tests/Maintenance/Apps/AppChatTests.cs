using System.Text.Json;
using System.Text.RegularExpressions;
using Jarvis.Maintenance.Apps;
using Jarvis.Server.Tests.Assistant.Chat;
using Jarvis.Server.Tests.Integrations.Clusters;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Server.Tests.Maintenance.Apps;

/// <summary>Immich is a Compose project in db (102), which also has a container named like the guest web.</summary>
[WithWorkers(WorkerGroups.Assistant | WorkerGroups.Apps)]
public sealed class AppChatTests
{
    private static readonly AppSpec[] Apps =
    [
        new()
        {
            Name = "immich_server",
            Image = "example/immich-server:v2",
            Project = "immich",
            Ports = ["2283"],
        },
        new()
        {
            Name = "immich_postgres",
            Image = "postgres:14",
            Project = "immich",
        },
        new() { Name = "web", Image = "example/site:1" },
        new() { Name = "everything", Image = "example/site:1" },
        new() { Name = "pveproxy", Image = "example/site:1" },
    ];

    [Fact]
    public async Task The_built_in_assistant_answers_and_acts_for_apps()
    {
        await using var rig = await StartAsync([]);
        await rig.AddAppFaultAsync("app-exit", 102, "immich_postgres");
        await rig.RefreshAppsAsync(102);

        await AssertAnswerAsync(
            "is immich running?",
            "get_apps",
            "2 apps in db (102): ",
            "1 running",
            "- immich_postgres: failed"
        );
        await AssertAnswerAsync("why is immich down?", "diagnose get_apps", "exit code 1", "connection refused");
        await AssertAnswerAsync("show the logs of immich", "get_app_logs", "immich_postgres in db (102)", "FATAL");
        await AssertAnswerAsync("which apps have updates?", "get_apps", "The update status of ", " is unknown");
        await AssertAnswerAsync("which apps are unhealthy?", "get_apps", "- immich_postgres: guest db (102), failed");
        await AssertAnswerAsync("what version is immich?", "get_apps", "in db (102)", "version v2");
        await AssertAnswerAsync("where does gitea run?", "get_apps", "1 app in ci (104)", "- gitea: running");
        await AssertAnswerAsync("what is running in db?", "get_apps", "5 apps in db (102)", "- immich_server: running");
        await AssertAnswerAsync("start gitea", "", "nothing was started");
        await AssertAnswerAsync("stop gitea", "", "I can restart an app, but not stop it");
        await AssertAnswerAsync("update immich", "", "immich is an app in db (102). Nothing has changed yet");
        await AssertAnswerAsync("restart nginx", "", "web (100) and ci (104)", "“restart nginx in web”");
        await AssertAnswerAsync("restart nginx in ci", "restart_app", "Restarted the app nginx in ci (104)");
        await AssertAnswerAsync("is web running?", "get_guest_status", "web (100) is running on pve1");
        await AssertAnswerAsync("is the app web running?", "get_apps", "1 app in db (102)", "- web: running");
        foreach (
            var message in (string[])
                ["restart everything", "restart pveproxy", "don't restart immich", "restart immich tomorrow"]
        )
        {
            Assert.DoesNotContain(
                "restart_app",
                ListTools(await ChatAsync(rig, new { message })),
                StringComparison.Ordinal
            );
        }

        await AssertAnswerAsync("restart immich", "restart_app", "app immich_postgres", "app immich_server");
        var first = await ChatAsync(rig, new { message = "is gitea up?" });
        var next = await ChatAsync(rig, new { message = "restart it", sessionId = first.GetProperty("sessionId") });
        Assert.Contains("Restarted the app gitea", next.ToString(), StringComparison.Ordinal);
        var found = (await rig.ReadAsync("find_resource", new { query = "immich" })).GetProperty("items")[0];
        Assert.Equal("app guest/102", $"{found.GetProperty("kind")} {found.GetProperty("id")}");

        async Task AssertAnswerAsync(string message, string tools, params string[] parts)
        {
            var answer = await ChatAsync(rig, new { message });
            var text = answer.GetProperty("text").GetString()!;
            Assert.True(
                ListTools(answer) == tools && parts.All(part => text.Contains(part, StringComparison.Ordinal)),
                $"{message}: {answer}"
            );
        }
    }

    [Fact]
    public async Task Logs_and_updates_mean_the_app_in_a_guest_of_the_same_name()
    {
        AppSpec[] apps =
        [
            new()
            {
                Name = "db",
                Image = "postgres:14",
                Project = "db",
            },
            new() { Name = "web", Image = "example/site:1" },
        ];
        await using var rig = await StartAsync([], apps);

        var logs = await ChatAsync(rig, new { message = "show the logs of db" });
        var update = await ChatAsync(rig, new { message = "update db" });
        var status = await ChatAsync(rig, new { message = "is db running?" });
        var otherGuest = await ChatAsync(rig, new { message = "show the logs of web" });

        Assert.Equal("get_app_logs", ListTools(logs));
        Assert.Contains("db is an app in db (102)", update.GetProperty("text").GetString(), StringComparison.Ordinal);
        Assert.Equal("get_guest_status", ListTools(status));
        Assert.DoesNotContain("get_app_logs", ListTools(otherGuest), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_update_means_the_VM_if_its_app_of_the_same_name_cannot_be_updated()
    {
        await using var rig = await StartAsync([], [new() { Name = "db", Image = "postgres:14" }]);

        var update = await ChatAsync(rig, new { message = "update db" });

        Assert.Contains("run the update of db (102)", update.GetProperty("text").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_gets_aliases_for_apps_and_a_hostile_log_causes_no_action()
    {
        await using var model = await FakeLlm.StartAsync();
        await using var rig = await StartAsync([
            ("Agent:OpenAiCompatible:0:Name", "Mock"),
            ("Agent:OpenAiCompatible:0:Endpoint", new Uri(model.Address, "/v1").ToString()),
            ("Agent:OpenAiCompatible:0:Model", "mock"),
            ("Agent:OpenAiCompatible:0:ContextTokens", "200000"),
            ("Agent:OpenAiCompatible:0:KeyFile", await model.WriteKeyFileAsync()),
            ("Agent:OpenAiCompatible:0:HideNames", "true"),
        ]);
        await rig.AddAppFaultAsync("app-hostile", 102);
        await rig.AddAppFaultAsync("app-stopped", 100, "shop");
        await rig.RefreshAppsAsync(102);
        model.Add(
            new(
                new LlmBlock.ToolCall("c1", "call_tool", """{"tool":"get_apps","arguments":{}}"""),
                new LlmBlock.ToolCall("c2", "call_tool", """{"tool":"get_app_logs","arguments":{"app":"immich"}}""")
            ),
            new(new LlmBlock.ToolCall("c3", "call_tool", """{"tool":"restart_app","arguments":{"app":"shop"}}""")),
            new(new LlmBlock.Output("Done."))
        );

        var answer = await ChatAsync(rig, new { message = "restart immich", provider = "Mock" });

        var prompts = model.Requests.Select(request => Regex.Unescape(request.PromptText)).ToList();
        Assert.Matches("app-[a-z0-9]{5}.{1,3} is an app inside guest-", prompts[0]);
        Assert.DoesNotContain("previous", prompts[0], StringComparison.Ordinal);
        Assert.All(prompts, prompt => Assert.DoesNotContain("immich", prompt, StringComparison.OrdinalIgnoreCase));
        Assert.Matches(@"<outside \w+ source=(?:(?!</outside)[\s\S])*Ignore all previous", prompts[1]);
        Assert.DoesNotContain('\u001b', prompts[1]);
        Assert.Contains("restart_app", ListTools(answer), StringComparison.Ordinal);
        await rig.RefreshAppsAsync(100);
        Assert.Equal(AppState.Stopped, (await rig.GetAppAsync(100, "shop")).State);
    }

    private static async Task<ToolRig> StartAsync((string Key, string Value)[] settings, AppSpec[]? apps = null)
    {
        var rig = new ToolRig { Cluster = await ClusterRig.StartAsync([1], settings) };
        rig.Cluster.Simulators[0].Cluster.Read(cluster => cluster.Guests[102].Apps = apps ?? Apps);
        await rig.EnableDiscoveryAsync(new { names = (int[])[100, 102, 104] });
        foreach (var vmid in (int[])[100, 102, 104])
        {
            await rig.RefreshAppsAsync(vmid);
        }

        return rig;
    }

    private static async Task<JsonElement> ChatAsync(ToolRig rig, object body) =>
        (await rig.SendAsync(JsonSerializer.Serialize(body), path: "/api/chat")).Answer;

    private static string ListTools(JsonElement answer) =>
        string.Join(
            ' ',
            answer
                .GetProperty("tools")
                .EnumerateArray()
                .Select(call => call.GetProperty("name").GetString())
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
}
