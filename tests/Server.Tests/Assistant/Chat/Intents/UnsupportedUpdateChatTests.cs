namespace Jarvis.Server.Tests.Assistant.Chat;

public sealed class UnsupportedUpdateChatTests
{
    [Theory]
    [InlineData("ostype", "win11", "It does not run Debian, Ubuntu, Alpine, Fedora, RHEL or a derivative.")]
    [InlineData("agent", "0", "It has no guest agent. Install qemu-guest-agent and enable it in the VM's options.")]
    public async Task An_update_that_cannot_run_is_not_offered(string setting, string value, string cause)
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");
        await rig.PutToProxmoxAsync("/nodes/pve3/qemu/105/config", (setting, value));

        foreach (var message in (string[])["update spare", "safely update spare", "how is spare >> update packages"])
        {
            var answer = await rig.ChatAsync(message);

            Assert.Equal($"Cannot update spare (105). {cause}", answer.Text);
            Assert.Empty(answer.Proposals);
        }

        var offer = Assert.Single((await rig.ChatAsync("update db")).Proposals);
        Assert.Equal("safe_update_guest", offer.GetProperty("tool").GetString());
    }

    [Fact]
    public async Task An_update_is_offered_in_the_cluster_that_the_request_names()
    {
        await using var rig = await BuiltInChat.StartAsync("Home", "Office Site");

        var offer = Assert.Single((await rig.ChatAsync("update db in office site")).Proposals);

        Assert.Equal("""{"guest":102,"cluster":"lab2"}""", offer.GetProperty("args").GetRawText());
        Assert.Empty((await rig.ChatAsync("update db in office site?")).Proposals);
    }

    [Fact]
    public async Task The_update_of_a_template_is_refused_and_a_wrong_guest_type_is_ignored()
    {
        await using var rig = await BuiltInChat.StartAsync("Home Lab");

        var template = await rig.ChatAsync("update debian-template");
        var vm = Assert.Single((await rig.ChatAsync("update container 102")).Proposals);

        Assert.Equal("Cannot update debian-template (900). It is a template and cannot run.", template.Text);
        Assert.Empty(template.Proposals);
        Assert.Equal("""{"guest":102,"cluster":"lab1"}""", vm.GetProperty("args").GetRawText());
    }
}
