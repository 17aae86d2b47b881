using System.Net;
using System.Text;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Integrations.Hosts;
using Jarvis.Server.Tests.Operations;
using static Jarvis.Server.Tests.Maintenance.GuestChanges.GuestChangeSupport;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

/// <summary>Changes over OpenSSH, with the real programs of Debian and BusyBox. Proxmox is simulated.</summary>
[Trait(TestLevel.Name, TestLevel.Full)]
[WithWorkers(WorkerGroups.Automation)]
public sealed class RealGuestChangeTests
{
    private const int Vmid = ShellGuest.Vmid;
    private const string Describe =
        "cd /srv; find . -type f | sort | while read -r f; do stat -c '%n %a %U:%G' \"$f\"; sha256sum <\"$f\"; done; find . -name '.jarvis*'; ls /run";

    /// <summary>The clock advances slowly, because the programs take real time.</summary>
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(150);

    [Theory]
    [InlineData("debian")]
    [InlineData("busybox")]
    public async Task A_change_runs_as_shown_and_its_undo_restores_every_byte(string system)
    {
        await using var guest = await ShellGuest.StartAsync(system);
        await using var rig = await StartAsync(guest);
        await guest.RunAsync(
            """
            cd /srv; { printf '# gr\366\337e\r\npassword = hunter2hunter2\r\nlimit = 1\r\n'; seq 100000000000 100000004000; } >'my app.conf'
            chown www:www 'my app.conf'; chmod 640 'my app.conf'; ln -s '/srv/my app.conf' /etc/app.conf; echo up >index.html
            """
        );
        var before = await guest.RunAsync(Describe);
        const string Script =
            "printf '%s\\n' 'it'\\''s $HOME `id` \\n ü' >>/tmp/script\ngrep password /etc/app.conf\necho tuned >>/srv/new/a.conf\n/opt/busybox httpd -p 8080 -h /srv";
        var args = new
        {
            guest = Vmid,
            title = "Tune",
            files = new[]
            {
                Edit("/etc/app.conf", "limit = 1", "limit = 2"),
                new
                {
                    path = "/srv/new/a.conf",
                    content = "key {{generate:a}}\n",
                    owner = "www",
                },
            },
            script = Script,
            reload = "echo reload >>/tmp/reloads",
            checks = new[]
            {
                Check("url", "http://127.0.0.1:8080/"),
                Check("command", "grep -q 'limit = 2' /etc/app.conf"),
            },
            compare = false,
        };

        var (plan, outcome) = await rig.ApproveAsync(ChangeTool, args, step: Step);

        var details = await rig.Tools.GetLatestChangeAsync(Vmid);
        AssertEnded(details, GuestChangeState.Verified);
        Assert.Contains("Edit /etc/app.conf, which is /srv/my app.conf", plan.ListBlockLines());
        Assert.Contains(Script, string.Join('\n', plan.ListBlockLines()), StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", $"{plan}{outcome}{details.Output}", StringComparison.Ordinal);
        Assert.Equal(
            "it's $HOME `id` \\n ü\n640 www\n600 www\n",
            await guest.RunAsync(
                """
                printf '# gr\366\337e\r\npassword = hunter2hunter2\r\nlimit = 2\r\n' >/tmp/expected; head -n 3 /etc/app.conf | cmp - /tmp/expected
                cat /tmp/script; stat -c '%a %U' '/srv/my app.conf' /srv/new/a.conf
                """
            )
        );

        await rig.ApproveAsync(
            UndoTool,
            outcome.GetProperty("result").GetProperty("undo").GetProperty("args"),
            step: Step
        );

        AssertEnded(await rig.Tools.GetLatestChangeAsync(Vmid), GuestChangeState.Verified, "Restored 2 files");
        Assert.Equal(before, await guest.RunAsync(Describe));
        Assert.Equal("1\n2\n", await guest.RunAsync("wc -l </tmp/script; wc -l </tmp/reloads"));
    }

    [Theory]
    [InlineData("debian")]
    [InlineData("busybox")]
    public async Task A_script_streams_its_output_and_cannot_forge_its_result(string system)
    {
        await using var guest = await ShellGuest.StartAsync(system);
        await using var rig = await StartAsync(guest);
        await guest.RunAsync("echo old >/srv/a");
        var before = await guest.RunAsync(Describe);
        const string Script =
            "printf 'exited 0\\n\\033[2Jwaiting\\n'\nuntil [ -e /tmp/continue ]; do sleep 0.1; done\nfalse\ntouch /tmp/after";
        var args = new
        {
            guest = Vmid,
            title = "Fail",
            files = new[] { Edit("/srv/a", "old", "new") },
            script = Script,
            compare = false,
            timeout_s = 7200,
        };

        await rig.ApproveAsync(ChangeTool, args, step: Step, beforeStep: async () =>
        {
            var isListed = ParseChanges(await rig.Tools.Cluster.RequestAsync(GetHistoryPath(Vmid))).Count > 0;
            if (
                isListed
                && await rig.Tools.GetLatestChangeAsync(Vmid) is { Change.Stage: GuestChangeStage.Apply } live
                && live.Output.EndsWith("exited 0\nwaiting\n", StringComparison.Ordinal)
            )
            {
                await guest.RunAsync("touch /tmp/continue");
            }
        });

        AssertEnded(
            await rig.Tools.GetLatestChangeAsync(Vmid),
            GuestChangeState.Restored,
            "The script failed.",
            "exit code 1",
            "effects remain"
        );
        Assert.Equal(before, await guest.RunAsync($"[ ! -e /tmp/after ]; {Describe}"));
    }

    [Theory]
    [InlineData("debian")]
    [InlineData("busybox")]
    public async Task A_restore_reverses_the_mode_and_owner_and_keeps_a_copy_of_a_file_that_was_edited(string system)
    {
        await using var guest = await ShellGuest.StartAsync(system);
        await using var rig = await StartAsync(guest);
        await guest.RunAsync(
            """
            echo old >/srv/a; mkdir -p /var/backups; cd /var/backups
            mkdir -p jarvis-replaced-old/etc jarvis-replaced-recent jarvis-own
            touch -t 202001010000 jarvis-replaced-old jarvis-own
            """
        );
        var before = await guest.RunAsync(Describe);
        var files = new[]
        {
            new
            {
                path = "/srv/a",
                content = "new\n",
                mode = "0600",
                owner = "www",
            },
        };
        const string Script = "stat -c '%a %U' /srv/a >/tmp/access\necho edit >>/srv/a\nfalse";

        await rig.ApproveAsync(
            ChangeTool,
            new
            {
                guest = Vmid,
                title = "Fail",
                files,
                script = Script,
                compare = false,
            },
            step: Step
        );

        AssertEnded(
            await rig.Tools.GetLatestChangeAsync(Vmid),
            GuestChangeState.Restored,
            "kept for 30 days in /var/backups/jarvis-replaced-"
        );
        Assert.Equal(before, await guest.RunAsync(Describe));
        Assert.Equal(
            "600 www\nnew\nedit\n600 root\n",
            await guest.RunAsync("cd /var/backups/jarvis-*/srv; cat /tmp/access a; stat -c '%a %U' a")
        );
        Assert.Equal(
            "jarvis-own\njarvis-replaced-recent\n",
            await guest.RunAsync("ls /var/backups | grep -E 'own|old|recent'")
        );
    }

    [Fact]
    public async Task A_binary_large_or_wrongly_linked_file_is_refused()
    {
        await using var guest = await ShellGuest.StartAsync("debian");
        await using var rig = await StartAsync(guest);
        await guest.RunAsync(
            """
            cd /srv; printf 'a\0b' >binary; head -c 262145 /dev/zero | tr '\0' a >large; echo a >plain; echo a >hard; ln hard hard2
            echo A=1 >site.key; ln -s site.key denied; ln -s plain foreign; chown -h www foreign; ln -s /proc/sys/kernel/hostname pseudo
            """
        );
        (string Name, string Reason)[] cases =
        [
            ("binary", "binary file"),
            ("large", "larger than 256"),
            ("hard", "several hard links"),
            ("denied", "contains secrets"),
            ("foreign", "link that root does not own"),
            ("pseudo", "not on a disk"),
        ];

        foreach (var (name, reason) in cases)
        {
            var (status, answer) = await rig.Tools.CallAsync(
                ChangeTool,
                new
                {
                    guest = Vmid,
                    title = "Test",
                    files = new[] { new { path = $"/srv/{name}", content = "b\n" } },
                }
            );
            Assert.True(
                status >= HttpStatusCode.BadRequest && $"{answer}".Contains(reason, StringComparison.Ordinal),
                $"{name}: {answer}"
            );
        }
    }

    [Fact]
    public async Task One_job_creates_a_container_and_installs_in_it()
    {
        await using var guest = await ShellGuest.StartAsync("debian");
        await using var rig = await StartAsync(guest);
        var job = JobTestSupport.Job(
            (
                "create_container",
                new
                {
                    node = "pve1",
                    name = "wiki",
                    template = JobTestSupport.Template,
                }
            ),
            ("start_container", new { guest = "wiki" }),
            (
                ChangeTool,
                new
                {
                    guest = "wiki",
                    title = "Install",
                    files = new[] { new { path = "/etc/wiki.conf", content = "password = {{generate:admin}}\n" } },
                    script = "#!/bin/bash\n[[ -s /etc/wiki.conf ]]\ntouch /tmp/done",
                    checks = new[] { Check("command", "test -e /tmp/done") },
                    compare = false,
                }
            )
        );

        var (plan, outcome) = await rig.ApproveAsync(JobTestSupport.Tool, job, step: Step);

        Assert.Contains("+password = {{generate:admin}}", plan.GetProperty("steps")[2].ListBlockLines());
        Assert.True(outcome.GetProperty("outcome").ValueEquals("completed"), $"{outcome}");
        Assert.Matches("^password = jvp_[A-Za-z0-9]{28}\n$", await guest.RunAsync("cat /etc/wiki.conf"));
        var undo = (await rig.Tools.GetReportAsync(outcome)).GetProperty("undo");
        Assert.Equal(["shutdown_container", "delete_guest"], undo.GetProperty("args").ListSteps("tool"));
    }

    [Theory]
    [InlineData("echo other >/srv/b", "has changed since the plan")]
    [InlineData("mv /srv/b /srv/c; ln -s c /srv/b", "leads to another file")]
    [InlineData("mount -t tmpfs -o size=8k full /srv; echo old >/srv/a; echo old >/srv/b", "Cannot")]
    public async Task The_guest_writes_no_file_if_one_is_not_as_planned(string change, string reason)
    {
        await using var guest = await ShellGuest.StartAsync("debian");
        await guest.RunAsync($"echo old >/srv/a; echo old >/srv/b; {change}");
        var before = await guest.RunAsync(Describe);

        var output = await ApplyAsync(guest, "1");

        Assert.True(
            output.Contains(reason, StringComparison.Ordinal) && output.EndsWith("exit 80\n", StringComparison.Ordinal),
            output
        );
        Assert.Equal(before, await guest.RunAsync(Describe));
    }

    [Fact]
    public async Task A_kill_of_the_process_in_the_guest_leaves_no_half_written_file()
    {
        await using var guest = await ShellGuest.StartAsync("debian");
        // Each program that writes counts down, and kills the process at zero. cat has then written only two bytes.
        await guest.RunAsync(
            """
            mount -t tmpfs stubs /usr/local; mkdir /usr/local/bin
            for program in cat cp mkdir mv rm sync; do
              printf '%s\n' '#!/bin/sh' '[ -s /tmp/pid ] || exec "/usr/bin/${0##*/}" "$@"' 'read -r n </tmp/left; echo $((n - 1)) >/tmp/left' \
                '[ "$n" = 0 ] || exec "/usr/bin/${0##*/}" "$@"' 'case $1 in *.content) head -c 2 "$1" ;; esac; read -r pid </tmp/pid; kill -9 "$pid"' >/usr/local/bin/$program
              chmod +x /usr/local/bin/$program
            done
            """
        );
        HashSet<string> states = [];
        for (var count = 0; ; count++)
        {
            await guest.RunAsync(
                $"echo old >/srv/a; echo old >/srv/b; : >/tmp/script; : >/tmp/pid; echo {count} >/tmp/left"
            );
            var output = await ApplyAsync(guest, $"{count}");
            states.Add((await guest.RunAsync("cat /srv/* /tmp/script")).ReplaceLineEndings(" ").Trim());
            if (!output.EndsWith("exit 137\n", StringComparison.Ordinal))
            {
                break;
            }
        }

        Assert.Equal(["new new", "new new ran", "new old", "old old"], states.Order(StringComparer.Ordinal));
    }

    /// <summary>Replaces two files and runs a script, without a server. Returns the output and the exit code.</summary>
    private static async Task<string> ApplyAsync(ShellGuest guest, string id)
    {
        var writes = ((string[])["/srv/a", "/srv/b"]).Select(path => new FileWrite(
            path,
            path,
            Encoding.UTF8.GetBytes("old\n"),
            Encoding.UTF8.GetBytes("new\n"),
            "644",
            "root"
        ));
        var work = new GuestWork(id, [.. writes], null, TimeSpan.FromMinutes(5)) { Script = "echo ran >>/tmp/script" };
        var upload = Assert.Single(GuestChangeShell.CreateUploads(work)).ToCommand();
        return await guest.RunAsync(
            $"""
            {string.Join(' ', upload.Arguments)} <<'END_OF_INPUT'
            {upload.Input}
            END_OF_INPUT
            set +e; exec 2>/dev/null; sh -c 'echo $$ >/tmp/pid; exec {string.Join(
                ' ',
                work.ToCommand().Arguments
            )}' >/tmp/log 2>&1; code=$?
            cat /tmp/log; echo "exit $code"
            """
        );
    }

    private static async Task<HostRig> StartAsync(ShellGuest guest)
    {
        var rig = await HostRig.StartAsync(null, ("Auth:AccessMinutes", "60"));
        guest.Attach(rig);
        return rig;
    }
}
