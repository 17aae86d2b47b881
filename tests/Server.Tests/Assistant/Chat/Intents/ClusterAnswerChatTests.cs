using Jarvis.Server.Tests.Consistency;

namespace Jarvis.Server.Tests.Assistant.Chat;

[WithWorkers(WorkerGroups.Automation)]
public sealed class ClusterAnswerChatTests
{
    [Fact]
    public async Task The_name_of_a_cluster_answers_the_question_which_guest_is_meant()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        Assert.Equal(
            "Which one do you mean: db (102) on pve2 in Home or db (102) on pve2 in Office Site?",
            (await rig.ChatAsync("update db")).Text
        );
        var offer = Assert.Single((await rig.ChatAsync("update db >> the one in home")).Proposals);
        var start = Assert.Single((await rig.ChatAsync("start spare. >> Office Site")).Tools);
        var bulk = Assert.Single((await rig.ChatAsync("snapshot all vms tagged prod >> in office site")).Tools);

        Assert.Equal("""{"guest":102,"cluster":"lab1"}""", offer.GetProperty("args").GetRawText());
        Assert.Equal("""{"guest":"spare","cluster":"lab2"}""", start.GetProperty("args").GetRawText());
        Assert.Equal("lab2", bulk.GetProperty("args").GetText("cluster"));
    }

    [Fact]
    public async Task The_answer_keeps_the_time_and_the_values_of_the_request()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var schedule = Assert.Single((await rig.ChatAsync("start spare tomorrow at 3 >> office site")).Tools);
        var offer = Assert.Single((await rig.ChatAsync("put db on vlan 20 >> office site")).Proposals);

        Assert.Equal("create_schedule", schedule.GetText("name"));
        Assert.Contains("lab2", schedule.GetProperty("args").ListStrings());
        Assert.Equal(20, offer.GetProperty("args").GetProperty("vlan").GetInt32());
        Assert.Equal("lab2", offer.GetProperty("args").GetText("cluster"));
    }

    [Fact]
    public async Task A_scheduled_update_and_a_matched_change_can_name_their_cluster()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var schedule = Assert.Single((await rig.ChatAsync("update db in office site every sunday at 4")).Tools);
        var offer = Assert.Single((await rig.ChatAsync("put db on vlan 20 in lab2")).Proposals);

        Assert.Equal(
            """{"guest":"db","cluster":"lab2"}""",
            schedule.GetProperty("args").GetProperty("args").GetRawText()
        );
        Assert.Equal("lab2", offer.GetProperty("args").GetText("cluster"));
    }

    [Fact]
    public async Task A_value_that_is_also_a_cluster_name_does_not_choose_the_cluster()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");
        string[] messages =
        [
            "snapshot db called home",
            "snapshot db called lab2",
            "tag db with home",
            "rename db to home",
            "snapshot all vms tagged prod called home",
        ];

        foreach (var message in messages)
        {
            Assert.Empty((await rig.ChatAsync(message)).Tools);
        }

        var answer = await rig.ChatAsync("snapshot db in office site called home");

        Assert.Equal(
            """{"guest":"db","name":"home","cluster":"lab2"}""",
            Assert.Single(answer.Tools).GetProperty("args").GetRawText()
        );
        Assert.StartsWith("In Office Site: ", answer.Text, StringComparison.Ordinal);
        var status = (await rig.ChatAsync("status of db")).Text;
        Assert.Matches(@"\AIn Home: db \(102\) is running .*\nIn Office Site: db \(102\) is running ", status);
    }

    [Theory]
    [InlineData("update db tomorrow at 3 >> office site")]
    [InlineData("update db every sunday at 3:30am in Office Site")]
    [InlineData("restart db every night at 2 in lab2")]
    public async Task A_schedule_gets_its_cluster_after_the_time(string conversation)
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var schedule = Assert.Single((await rig.ChatAsync(conversation)).Tools).GetProperty("args");

        Assert.Equal("""{"guest":"db","cluster":"lab2"}""", schedule.GetProperty("args").GetRawText());
    }

    [Theory]
    [InlineData("restart it every night at 2 in Office Site")]
    [InlineData("snapshot it tomorrow at 3 in lab2")]
    [InlineData("back it up every night at 2 in Office Site")]
    [InlineData("snapshot it in lab2")]
    [InlineData("clone it in lab2")]
    [InlineData("clone it in the lab2 cluster")]
    [InlineData("clone it in cluster lab2")]
    [InlineData("delete it in lab2")]
    public async Task A_pronoun_does_not_lead_to_an_action_outside_the_named_cluster(string request)
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var answer = await rig.ChatAsync($"status of db in Home >> {request}");

        Assert.Empty(answer.Tools);
        Assert.Empty(answer.Proposals);
        Assert.StartsWith("That would run in Home, not in Office Site,", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_cluster_after_a_pronoun_is_no_value_of_the_offer()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office");

        var offer = Assert.Single(
            (await rig.ChatAsync("status of db in Office >> put it on vlan 20 in Office")).Proposals
        );

        Assert.Equal("lab2", offer.GetProperty("args").GetText("cluster"));
        Assert.DoesNotContain("office", offer.GetProperty("args").ListStrings());
    }

    [Fact]
    public async Task The_name_of_a_cluster_also_answers_for_a_misspelled_guest()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var start = Assert.Single((await rig.ChatAsync("start sparre >> Office Site >> yes")).Tools);

        Assert.Equal("""{"guest":"spare","cluster":"lab2"}""", start.GetProperty("args").GetRawText());
    }

    [Fact]
    public async Task The_reply_to_a_schedule_names_its_cluster()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var answer = await rig.ChatAsync("status of db in Office Site >> restart it every night at 2 in Office Site");

        Assert.Equal("lab2", Assert.Single(answer.Tools).GetProperty("args").GetProperty("args").GetText("cluster"));
        Assert.StartsWith("In Office Site: ", answer.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task No_other_message_runs_the_request()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");
        string[] conversations =
        [
            "start spare >> office site?",
            "start spare >> not in office site",
            "start spare >> how is office site",
            "start spare >> home office site",
            "start spare >> thanks >> office site",
            "start spare >> cancel >> office site",
        ];

        foreach (var conversation in conversations)
        {
            var answer = await rig.ChatAsync(conversation);

            Assert.DoesNotContain("start_vm", answer.Json.GetProperty("tools").ListStrings());
        }
    }
}
