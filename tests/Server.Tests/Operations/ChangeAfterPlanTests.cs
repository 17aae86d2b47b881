using System.Reflection;
using Jarvis.Safety;
using Jarvis.Server.Tests.Operations.ProxmoxSettings;
using Microsoft.Extensions.DependencyInjection;

namespace Jarvis.Server.Tests.Operations;

/// <summary>The gate's own checks run between a plan and its function, so the state can change in that time.</summary>
public sealed class ChangeAfterPlanTests
{
    [Fact]
    public async Task A_changed_guest_option_keeps_another_option_that_was_set_meanwhile()
    {
        await using var rig = await SettingRig.StartAsync();
        BeforeNextRun(rig, () => rig.ConfigureAsRoot(105, ("protection", "1")));

        await rig.ChangeAsync($$"""PUT {{SettingRig.Vm}}/config {"cpulimit":2}""");

        var config = await rig.GetFromProxmoxAsync($"{SettingRig.Vm}/config");
        Assert.Equal("2", config.GetProperty("cpulimit").ToString());
        Assert.Equal("1", config.GetProperty("protection").ToString());
    }

    [Fact]
    public async Task A_guest_that_has_stopped_meanwhile_is_not_added_to_HA()
    {
        await using var rig = await ToolRig.StartAsync();
        BeforeNextRun(rig, () => rig.AccessGuest(104, guest => guest.MarkStopped(rig.Cluster.Server.Time.GetUtcNow())));

        await AssertFailsAsync(rig, "add_to_ha", new { guest = 104 }, "was started or stopped since the plan");

        var resources = await rig.GetFromProxmoxAsync("/cluster/ha/resources");
        Assert.DoesNotContain("vm:104", resources.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task The_lock_of_a_guest_that_was_hibernated_meanwhile_is_not_removed()
    {
        await using var rig = await HostRig.StartAsync();
        var log = Path.Combine(rig.Host.StubFolder, "unlocked");
        rig.Host.AddStub("qm", $"echo \"$@\" >> {log}");
        rig.Tools.AccessGuest(102, guest => guest.Lock = "suspending");
        BeforeNextRun(rig.Tools, () => rig.Tools.AccessGuest(102, guest => guest.Lock = "suspended"));

        await AssertFailsAsync(rig.Tools, "unlock_guest", new { guest = 102 }, "it is hibernated");

        Assert.False(File.Exists(log));
    }

    [Theory]
    [InlineData("execute_ssh", "node", "pve1")]
    [InlineData("inspect_guest", "guest", "dns")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_path_that_has_become_a_link_is_resolved_again(string tool, string argument, string target)
    {
        await using var rig = await HostRig.StartAsync();
        rig.Host.AddStub("pct", "shift 3; exec \"$@\"");
        var file = Path.Combine(rig.Host.StubFolder, "notes");
        await File.WriteAllTextAsync(file, "text", ToolRig.Cancellation);
        BeforeNextRun(rig.Tools, () =>
        {
            File.Delete(file);
            File.CreateSymbolicLink(file, "missing");
        });

        var arguments = new Dictionary<string, string> { [argument] = target, ["command"] = $"cat {file}" };
        await AssertFailsAsync(rig.Tools, tool, arguments, "does not exist");
    }

    private static async Task AssertFailsAsync(ToolRig rig, string tool, object arguments, string reason)
    {
        var (_, started) = await rig.CallAsync(tool, arguments, confirmed: true);
        Assert.True(started.TryGetProperty("outcome", out _), started.ToString());
        var answer = await rig.WaitForRunAsync(started, TimeSpan.FromSeconds(1));
        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains(reason, answer.GetProperty("why").GetString(), StringComparison.Ordinal);
    }

    /// <summary>Runs the action once, directly before a tool's function. The gate's hook for that is internal.</summary>
    private static void BeforeNextRun(ToolRig rig, Action action)
    {
        Action? pending = action;
        Action<object> onPoint = point =>
        {
            if (point.ToString() is "Run")
            {
                Interlocked.Exchange(ref pending, null)?.Invoke();
            }
        };
        var property = typeof(SafetyKernel).GetProperty("InjectFault", BindingFlags.Instance | BindingFlags.NonPublic)!;
        var hook = typeof(ChangeAfterPlanTests)
            .GetMethod(nameof(CreateHook), BindingFlags.Static | BindingFlags.NonPublic)!
            .MakeGenericMethod(property.PropertyType.GenericTypeArguments)
            .Invoke(null, [onPoint]);
        property.SetValue(rig.Cluster.Server.Services.GetRequiredService<SafetyKernel>(), hook);
    }

    private static Action<TPoint> CreateHook<TPoint>(Action<object> onPoint)
        where TPoint : Enum => point => onPoint(point);
}
