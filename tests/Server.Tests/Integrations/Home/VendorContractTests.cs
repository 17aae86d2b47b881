using Jarvis.Integrations.Cameras;
using Jarvis.Platform.Core;
using Jarvis.Server.Tests.Operations;
using Jarvis.Simulator.Frigate;

namespace Jarvis.Server.Tests.Integrations.Home;

public sealed class VendorContractTests
{
    [Theory]
    [InlineData(false, 2)]
    [InlineData(true, null)]
    public async Task Frigate_lists_known_people_for_admins_and_viewers(bool isViewer, int? images)
    {
        var options = new FrigateHostOptions
        {
            Version = "0.17",
            User = "jarvis",
            Password = "a secret of frigate",
            IsViewer = isViewer,
            DisableGeneratedVisitors = true,
        };
        await using var frigate = await FrigateHost.StartAsync(options, TimeProvider.System, ToolRig.Cancellation);
        using var client = new FrigateClient(
            new(frigate.Address, options.User, null, null),
            options.Password,
            OutboundTransport.Default
        );

        Assert.Contains(("Anna", images), await client.GetFacesAsync(ToolRig.Cancellation));
    }

    [Fact]
    public async Task A_call_that_home_assistant_rejects_fails_with_the_reason()
    {
        await using var rig = await HomeRig.StartAsync();
        rig.HomeAssistant.RequireCode("lock.front_door");

        var (_, started) = await rig.Tools.CallAsync("unlock_door", new { door = "front door" }, confirmed: true);
        var ended = await rig.Tools.WaitForRunAsync(started, TimeSpan.FromMilliseconds(100));

        Assert.Equal("failed", ended.GetProperty("outcome").GetString());
        Assert.Equal(
            "Home Assistant rejected lock.unlock: Validation error: lock.front_door needs a code",
            ended.GetProperty("why").GetString()
        );
        Assert.Equal("locked", rig.HomeAssistant.GetState("lock.front_door"));
    }
}
