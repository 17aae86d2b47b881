using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Server.Tests.Integrations.Clusters;

public sealed class ActionPhraseTests
{
    private static readonly string[] ComputedValues =
    [
        "call",
        "changes",
        "entity",
        "guest",
        "guests",
        "job_name",
        "new_guest",
        "new_id",
        "nodes",
        "one_setting",
        "own",
        "planned_guest",
        "setting_change",
        "settings",
        "targets",
        "undo",
    ];

    private static readonly string[] FreeText =
    [
        "command",
        "content",
        "description",
        "password",
        "path",
        "text",
        "url",
    ];

    [Fact]
    public void Every_tool_that_changes_something_has_a_sentence()
    {
        var tools = ProductCatalogue.Instance.Tools.Where(tool =>
            tool.Tier is not Tier.Black && (tool.Tier is not Tier.Green || tool.CanBeRaised)
        );

        Assert.DoesNotContain(tools.Select(tool => tool.Name), name => ToolFacts.Get(name).Phrases.Count == 0);
    }

    [Fact]
    public void Sentences_use_only_existing_arguments_and_no_free_text()
    {
        var errors =
            from tool in ProductCatalogue.Instance.Tools
            from template in ToolFacts.Get(tool.Name).Phrases
            let arguments = tool.Schema.GetProperty("properties")
            from match in ActionPhrases.Placeholder.Matches(template)
            let name = match.Groups["name"].Value.Split(':', '=')[0]
            let exists = ComputedValues.Contains(name) || arguments.TryGetProperty(name, out _)
            where !exists || (FreeText.Contains(name) && !template.StartsWith("{own}", StringComparison.Ordinal))
            select $"{tool.Name}: {name}";

        Assert.Empty(errors);
    }

    [Theory]
    [InlineData("start_vm", "{}", "started db (102)")]
    [InlineData("shutdown_vm", "{}", "shut down db (102)")]
    [InlineData("update_guest", """{"memory_mib":5120,"cores":null}""", "changed the memory of db (102) to 5 GiB")]
    [InlineData("update_guest", """{"memory_mib":512,"unset":["cores"]}""", "changed the memory and cores of db (102)")]
    [InlineData("update_guest", """{"description":"root hunter2"}""", "changed the notes of db (102)")]
    [InlineData("backup_guest", """{"storage":"nfs"}""", "backed up db (102) to nfs")]
    [InlineData("backup_guest", "{}", "backed up db (102)")]
    [InlineData("bulk_guests", """{"action":"restart"}""", "rebooted db (102)")]
    [InlineData("clone_guest", """{"name":"copy","new_vmid":120}""", "cloned db (102) as copy (120)")]
    [InlineData("run_backup_job", """{"job":"backup-8d0f"}""", "ran the backup job “nightly”")]
    [InlineData("delete_guest", """{"final_backup":false}""", "deleted db (102) without a final backup")]
    [InlineData("delete_final_backup", "{}", "deleted the final backup of old (107)")]
    [InlineData("remember", """{"text":"The PIN is 1234"}""", "saved a memory")]
    [InlineData("create_schedule", """{"tool":"stop_vm","args":{}}""", "created a schedule to stop db (102)")]
    [InlineData("tool_of_another_release", "{}", "ran “Tool of another release” for db (102)")]
    public void A_call_becomes_a_sentence(string tool, string arguments, string expected)
    {
        var values = new ActionValues(JsonNode.Parse(arguments)!.AsObject(), [new("guest", "102", "db", "lab")])
        {
            GetSubject = () => tool is "run_backup_job" ? new("nightly") : new("old", 107),
        };

        var sentence = ActionPhrases.CreateSentence("ann", ActionPhrases.Create(tool, values), ActivityStatus.Done);

        Assert.Equal($"ann {expected}.", sentence);
    }

    [Theory]
    [InlineData("media", false, "start all guests tagged media")]
    [InlineData("https://example.com/?key=1", false, "start guests")]
    [InlineData("https://example.com/?key=1", true, "start all guests tagged https://example.com/?key=1")]
    public void Free_text_in_a_selector_is_shown_only_to_its_author(string tag, bool isOwn, string expected)
    {
        JsonObject arguments = new()
        {
            ["action"] = "start",
            ["selector"] = new JsonObject { ["tag"] = tag },
        };

        Assert.Equal(expected, ActionPhrases.Create("bulk_guests", new(arguments, []) { IsOwn = isOwn }));
    }

    [Theory]
    [InlineData("model:ann", "ann", true, "The assistant, on behalf of ann, is stopping db.")]
    [InlineData("schedule:5f", "ann", true, "A schedule of ann is stopping db.")]
    [InlineData("runbook:restart:5f", null, true, "An automatic fix is stopping db.")]
    [InlineData("key:robot", "ann", true, "The API key “robot” of ann is stopping db.")]
    [InlineData("mcp:robot", "ann", false, "An MCP client of ann is stopping db.")]
    public void A_sentence_names_the_real_actor(string actor, string? user, bool showKeyName, string expected) =>
        Assert.Equal(
            expected,
            ActionPhrases.CreateSentence(
                ActorNames.Describe(actor, user, showKeyName),
                "stop db",
                ActivityStatus.Running
            )
        );

    [Theory]
    [InlineData("INFO:  25% (8.0 GiB of 32.0 GiB) in 3s, read: 1.3 GiB/s", 0.25)]
    [InlineData("migration active, transferred 512.0 MiB of 1.0 GiB VM-state, 104.0 MiB/s", 0.5)]
    [InlineData("progress 40% (read 13743947776 bytes, duration 12 sec)", 0.4)]
    [InlineData(" 32768K ........ ........ ........ ........ 10% 45.1M 12s", 0.1)]
    [InlineData("INFO: backup is sparse: 12.00 GiB (37%) total zero data", null)]
    [InlineData("TASK OK", null)]
    public void Only_the_progress_lines_of_a_log_give_a_share(string line, double? expected) =>
        Assert.Equal(expected, TaskProgressText.Parse(line)?.Share);
}
