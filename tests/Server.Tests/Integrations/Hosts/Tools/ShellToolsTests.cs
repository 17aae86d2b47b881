using System.Net;
using System.Text.Json;
using Jarvis.Server.Tests.Operations;

namespace Jarvis.Server.Tests.Integrations.Hosts;

public sealed class ShellToolsTests
{
    [Fact]
    [CoversTools("execute_ssh")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Read_only_command_returns_the_output_of_the_host()
    {
        await using var rig = await HostRig.StartAsync();
        var file = Path.Combine(rig.Host.StubFolder, "two words");
        await File.WriteAllTextAsync(file, "one\ntwo\nthree\n", ToolRig.Cancellation);

        var answer = await rig.RunAsync("execute_ssh", new { node = "pve1", command = $"tail -n 2 '{file}'" });

        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        var result = answer.GetProperty("result");
        Assert.Equal(
            ("lab1", "pve1", 0, "two\nthree\n"),
            (
                result.GetProperty("cluster").GetString(),
                result.GetProperty("where").GetString(),
                result.GetProperty("exitCode").GetInt32(),
                result.GetProperty("output").GetString()
            )
        );
        Assert.Equal("one\ntwo\nthree\n", await File.ReadAllTextAsync(file, ToolRig.Cancellation));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task A_command_that_prints_a_file_redacts_it_by_its_format()
    {
        await using var rig = await HostRig.StartAsync();
        var file = Path.Combine(rig.Host.StubFolder, "app.yaml");
        await File.WriteAllTextAsync(file, "network_key:\n  - 201\n  - 17\nport: 1\n", ToolRig.Cancellation);

        Assert.Equal("  - [redacted]\nport: 1\n", await RunAsync($"tail -n 2 {file}"));
        Assert.Equal(
            $"==> {file} <==\nport: 1\n\n==> {file} <==\nport: 1\n",
            await RunAsync($"tail -n 1 {file} {file}")
        );
        Assert.Equal(
            "     1\tnetwork_key:\n     2\t  - [redacted]\n     3\t  - [redacted]\n     4\tport: 1\n",
            await RunAsync($"cat -n {file}")
        );

        async Task<string> RunAsync(string command)
        {
            var answer = await rig.RunAsync("execute_ssh", new { node = "pve1", command });
            return $"{answer.GetProperty("result").GetProperty("output")}";
        }
    }

    [Fact]
    public async Task Without_SSH_the_error_explains_the_setup()
    {
        await using var rig = await ToolRig.StartAsync();
        foreach (
            var (tool, args) in new (string, object)[]
            {
                ("execute_ssh", new { node = "pve1", command = "df -h" }),
                ("restart_service", new { node = "pve1", service = "nginx" }),
                ("inspect_guest", new { guest = 101, command = "df -h" }),
            }
        )
        {
            var (status, answer) = await rig.CallAsync(tool, args);
            Assert.True(
                (HttpStatusCode.Conflict, "DENY_STATE") == (status, answer.GetProperty("code").GetString()),
                answer.ToString()
            );
            Assert.Contains("Settings → SSH", answer.GetProperty("detail").GetString(), StringComparison.Ordinal);
        }

        Assert.Contains(
            "Settings → SSH",
            await rig.GetErrorAsync("get_node_temperature", new { node = "pve1" }),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [CoversTools("execute_command")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Arbitrary_command_runs_as_shown_after_approval_with_the_keyword()
    {
        await using var rig = await HostRig.StartAsync();
        var file = Path.Combine(rig.Host.StubFolder, "made");
        var command = $"for i in 1 2; do echo \"$i; '\" >> {file}; done\nexit 4";

        var (plan, answer) = await rig.ApproveAsync("execute_command", new { node = "pve1", command }, () =>
            Assert.False(File.Exists(file))
        );

        Assert.Contains($"echo \"$i; '\" >> {file}", plan.GetProperty("summary").GetString(), StringComparison.Ordinal);
        Assert.Equal(4, answer.GetProperty("result").GetProperty("exitCode").GetInt32());
        Assert.Equal("1; '\n2; '\n", await File.ReadAllTextAsync(file, ToolRig.Cancellation));
    }

    [Fact]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Command_that_times_out_is_terminated_and_fails()
    {
        await using var rig = await HostRig.StartAsync();
        var started = Path.Combine(rig.Host.StubFolder, "started");
        var running = rig.ApproveAsync(
            "execute_command",
            new
            {
                node = "pve1",
                command = $"echo so far; touch {started}; sleep 600",
                timeout_s = 1,
            }
        );
        await Polling.UntilAsync("the command to start", () => File.Exists(started));

        rig.Tools.Cluster.Server.Time.Timeouts.Advance(TimeSpan.FromSeconds(1));

        var (_, answer) = await running;
        Assert.Equal("failed", answer.GetProperty("outcome").GetString());
        Assert.Contains("Output: so far", answer.GetProperty("why").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    [CoversTools("get_node_temperature")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Temperatures_come_from_the_sensors_of_the_host()
    {
        await using var rig = await HostRig.StartAsync();
        // Imitates the sensor files of a host with a thermal zone, a CPU and an NVMe disk.
        rig.Host.AddStub(
            "find",
            """
            cat <<'END'
            /sys/class/thermal/thermal_zone0/type:acpitz
            /sys/class/thermal/thermal_zone0/temp:27800
            /sys/class/hwmon/hwmon1/name:coretemp
            /sys/class/hwmon/hwmon1/temp1_input:61000
            /sys/class/hwmon/hwmon1/temp1_label:Package id 0
            /sys/class/hwmon/hwmon2/name:nvme
            /sys/class/hwmon/hwmon2/temp1_input:-4850
            /sys/class/hwmon/hwmon3/name:broken
            END
            exit 1
            """
        );
        var sensors = (await rig.RunAsync("get_node_temperature", new { node = "pve1" }))
            .GetProperty("result")
            .GetProperty("sensors")
            .EnumerateArray();
        Assert.Equal(
            ["coretemp Package id 0 61", "nvme -4.85", "acpitz 27.8"],
            sensors.Select(s => $"{s.GetProperty("sensor").GetString()} {s.GetProperty("celsius")}")
        );

        rig.Host.AddStub("find", "exit 0");
        Assert.Contains(
            "no sensor",
            (await rig.RunAsync("get_node_temperature", new { node = "pve2" })).GetProperty("why").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    [CoversTools("inspect_guest", "execute_in_guest")]
    [Trait(TestLevel.Name, TestLevel.Full)]
    public async Task Inside_a_container_commands_run_through_its_node_and_inside_a_VM_through_its_agent()
    {
        await using var rig = await HostRig.StartAsync();
        var (pctLog, outputFile) = (
            Path.Combine(rig.Host.StubFolder, "inside"),
            Path.Combine(rig.Host.StubFolder, "made")
        );
        rig.Host.AddStub("pct", $"echo \"$1 $2\" >> {pctLog}; shift 3; exec \"$@\"");

        Assert.Equal(
            $"{Environment.UserName}\n",
            Output(await rig.RunAsync("inspect_guest", new { guest = "dns", command = "id -un" }))
        );
        Assert.Equal("exec 101\n", await File.ReadAllTextAsync(pctLog, ToolRig.Cancellation));
        Assert.Equal("db\n", Output(await rig.RunAsync("inspect_guest", new { guest = 102, command = "hostname" })));

        var (_, answer) = await rig.ApproveAsync(
            "execute_in_guest",
            new { guest = 101, command = $"echo 'from inside' > {outputFile}" },
            () => Assert.False(File.Exists(outputFile))
        );
        Assert.Equal("completed", answer.GetProperty("outcome").GetString());
        Assert.Equal("from inside\n", await File.ReadAllTextAsync(outputFile, ToolRig.Cancellation));

        var (status, refusal) = await rig.Tools.CallAsync("inspect_guest", new { guest = 106, command = "hostname" });
        Assert.Equal((HttpStatusCode.Conflict, "DENY_STATE"), (status, refusal.GetProperty("code").GetString()));
    }

    private static string? Output(JsonElement answer)
    {
        Assert.True(answer.GetProperty("outcome").GetString() == "completed", answer.ToString());
        return answer.GetProperty("result").GetProperty("output").GetString();
    }
}
