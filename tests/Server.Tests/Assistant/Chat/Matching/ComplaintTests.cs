using Jarvis.Assistant.Chat;
using Jarvis.Assistant.Investigation;

namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class ComplaintTests
{
    [Theory]
    [InlineData("why did the backup fail?", "backup_failed")]
    [InlineData("why did the backup of nas fail", "backup_failed")]
    [InlineData("why is nas slow?", "slow")]
    [InlineData("why has jellyfin stopped", "stopped")]
    [InlineData("why won't jellyfin start", "start_failed")]
    [InlineData("why doesn't vm 102 start?", "start_failed")]
    [InlineData("why did nas fail to start", "start_failed")]
    [InlineData("why is nas not booting?", "start_failed")]
    [InlineData("why can't I start jellyfin", "start_failed")]
    [InlineData("why did nas crash?", "stopped")]
    [InlineData("why is nas locked?", "locked")]
    [InlineData("why is nas frozen?", "frozen")]
    [InlineData("why did pve2 reboot?", "rebooted")]
    [InlineData("why cant i reach pihole", "unreachable")]
    [InlineData("why does plex have no internet?", "unreachable")]
    [InlineData("db won't start", "start_failed")]
    [InlineData("jellyfin refuses to boot", "start_failed")]
    [InlineData("plex keeps crashing", "stopped")]
    [InlineData("why is plex down", "unreachable")]
    [InlineData("what happened to pve2", "unspecified")]
    [InlineData("what is wrong with pve2?", "unspecified")]
    [InlineData("what's the matter with plex", "unspecified")]
    [InlineData("why is pve2 failing?", "unspecified")]
    [InlineData("db won't shut down", "stop_failed")]
    [InlineData("db won't reboot", "stop_failed")]
    [InlineData("why does db not start since the reboot", "start_failed")]
    [InlineData("diagnose plex", "unspecified")]
    [InlineData("why did pve2 go offline?", "node_down")]
    [InlineData("why was pve2 down?", "node_down")]
    [InlineData("why did the backup on pve2 fail?", "backup_failed")]
    [InlineData("the migration of web failed", "migration_failed")]
    [InlineData("why is the replication of db failing?", "replication_failed")]
    [InlineData("why did the update on pve2 fail?", "update_failed")]
    [InlineData("why did the last task on pve2 fail?", "task_failed")]
    [InlineData("why is the storage local-zfs offline?", "storage_error")]
    [InlineData("why is local-zfs down?", "storage_error")]
    [InlineData(
        "After the reboot local-zfs has a question mark and web does not start. What is wrong?",
        "start_failed"
    )]
    [InlineData("After a power cut no guest on pve1 starts. What do I do?", "unspecified")]
    [InlineData("pve1 logs EXT4-fs errors on dm-7. Is my disk dying?", "storage_error")]
    [InlineData("One of the NVMe disks of pve1 has disappeared. Is local-zfs still OK?", "storage_error")]
    [InlineData("why is nas so slow during the backup?", "slow")]
    [InlineData("why does db not work after the update?", "unspecified")]
    [InlineData("plex says no space left on device", "unspecified")]
    [InlineData("why does pve2 freeze?", "frozen")]
    [InlineData("did the backup of nas fail?", null)]
    [InlineData("failed tasks on pve2", null)]
    [InlineData("plex hangs, restart it", null)]
    [InlineData("why did you stop plex", null)]
    [InlineData("is nas running?", null)]
    public async Task A_complaint_selects_the_symptom(string question, string? symptom)
    {
        var call = (await MatchLab.ResolveReadAsync(question)).Requests[0];

        Assert.Equal(symptom, call.Tool is "diagnose" ? $"{call.Arguments["symptom"] ?? "unspecified"}" : null);
    }

    [Theory]
    [InlineData(
        "why is local-zfs full?",
        "diagnose storage/local-zfs storage_full; get_storage_usage local-zfs pve1; get_storage_usage local-zfs pve2; get_storage_usage local-zfs pve3"
    )]
    [InlineData(
        "why is local-zfs on pve2 full?",
        "diagnose storage/pve2/local-zfs storage_full; get_storage_usage local-zfs pve2"
    )]
    [InlineData("why did the backup fail?", "diagnose cluster backup_failed")]
    public async Task A_complaint_without_a_guest_has_a_storage_or_the_cluster_as_its_target(
        string question,
        string expected
    ) => Assert.Equal(expected, DemoLab.Describe(await MatchLab.ResolveReadAsync(question)));

    [Theory]
    [InlineData("why is the web UI of pve2 not working?", "diagnose node/pve2")]
    [InlineData("why is the web UI of pve1 not working?", "diagnose node/pve1")]
    public async Task A_part_of_a_node_is_not_taken_for_the_guest_with_its_name(string question, string expected) =>
        Assert.Equal(expected, DemoLab.Describe(await MatchLab.ResolveReadAsync(question)));

    [Fact]
    public void Every_symptom_of_the_lexicon_is_one_that_the_tool_accepts() =>
        Assert.All(
            Lexicon.Default.Sections.Where(s => s.StartsWith(Complaint.SymptomPrefix, StringComparison.Ordinal)),
            section => Assert.True(Enum.TryParse<Symptom>(section.Split('.')[1].Replace("_", ""), true, out _), section)
        );

    [Theory]
    [InlineData("is gitea running? >> why is it failing?", "guest/")]
    [InlineData("is gitea running? >> how is atlas? >> what is wrong with it?", "node/atlas")]
    [InlineData("did any backups fail this week? >> why?", "cluster backup_failed")]
    [InlineData("how full is tank? >> what is wrong with it?", "storage/")]
    public async Task It_is_the_resource_that_was_mentioned_last(string conversation, string target) =>
        Assert.StartsWith(
            $"diagnose {target}",
            DemoLab.Describe(await MatchLab.ResolveAsync(conversation)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("why is this guest slow?", "why is nas slow?")]
    [InlineData("This VM's backups", "nas's backups")]
    [InlineData("how is this node?", "how is pve2?")]
    [InlineData("how full is this storage?", "how full is this storage?")]
    public void This_guest_is_the_guest_of_the_page_also_after_another_was_mentioned(string text, string expected)
    {
        var context = new DialogueContext
        {
            PageSubject = new Utterance("nas", Lab.Clusters).NamedResources[0] with { Storage = null },
            Target = new Utterance("web", Lab.Clusters).NamedResources[0],
        };

        Assert.Equal(expected, ReferenceResolver.NamePageSubject(text, context, Lab.Clusters));
    }
}
