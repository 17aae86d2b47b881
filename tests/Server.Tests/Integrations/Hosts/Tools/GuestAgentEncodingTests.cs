using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class GuestAgentEncodingTests
{
    [Fact]
    public async Task A_command_beyond_ASCII_runs_and_its_output_is_readable()
    {
        await using var rig = await ToolRig.StartAsync();
        await rig.SetKeywordAsync();

        var started = await rig.ApproveAsync(
            "execute_in_guest",
            new { guest = 102, command = "echo Büro ● Übersicht" }
        );

        var result = (await rig.WaitForSuccessAsync(started)).GetProperty("result");
        Assert.Equal("Büro ● Übersicht\n", result.GetProperty("output").GetString());
    }
}
