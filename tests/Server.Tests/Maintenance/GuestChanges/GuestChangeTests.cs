using System.Net;
using System.Text.Json;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Platform.Auth;
using Jarvis.Server.Tests.Automation.Jobs;
using Jarvis.Server.Tests.Operations;
using Microsoft.Extensions.DependencyInjection;
using static Jarvis.Server.Tests.Maintenance.GuestChanges.GuestChangeSupport;
using static Jarvis.Server.Tests.Maintenance.Updates.GuestUpdateRig;

namespace Jarvis.Server.Tests.Maintenance.GuestChanges;

/// <summary>Changes in a simulated VM, through its guest agent.</summary>
public sealed class GuestChangeTests
{
    private const int Web = 100;
    private const string Site = "/etc/nginx/conf.d/shop.conf";

    [Fact]
    [CoversTools("open_guest_file", "change_guest", "undo_guest_change", "list_guest_changes")]
    public async Task A_file_from_the_editor_is_shown_as_a_diff_verified_recorded_and_undone()
    {
        await using var rig = await StartAsync();
        var original = ReadFile(rig, Site);
        var opened = await rig.ReadAsync("open_guest_file", new { guest = Web, path = Site });
        var reload = opened.GetProperty("reloads")[0];
        var content = $"{opened.GetProperty("text")}".Replace("1m;", "9m;", StringComparison.Ordinal);
        var args = new
        {
            guest = Web,
            title = "Raise the upload limit",
            files = new[]
            {
                new
                {
                    path = Site,
                    content,
                    version = opened.GetProperty("version"),
                },
            },
            reload = reload.GetProperty("command"),
            checks = new[] { reload.GetProperty("check"), Check("url", "http://127.0.0.1/") },
        };

        var plan = (await rig.PreviewAsync(ChangeTool, args)).Answer.GetProperty("plan");
        var result = (await rig.WaitForSuccessAsync(await rig.ApproveAsync(ChangeTool, args))).GetProperty("result");

        Assert.Equal(
            [
                $"Edit {Site}",
                "-    client_max_body_size 1m;",
                "+    client_max_body_size 9m;",
                "Reload command",
                "systemctl reload-or-restart nginx.service",
            ],
            plan.ListBlockLines().Where(line => line[0] is not (' ' or '@'))
        );
        Assert.Equal("diff", $"{plan.GetProperty("blocks")[0].GetProperty("kind")}");
        Assert.Equal((content, "http://10.0.0.100/"), (ReadFile(rig, Site), $"{result.GetProperty("url")}"));
        var details = await rig.GetLatestChangeAsync(Web);
        AssertEnded(details, GuestChangeState.Verified, "2 checks passed");
        Assert.Equal(("admin", true), (details.Change.ApprovedBy, details.Change.CanUndo));
        Assert.Equal(plan.ListBlockLines(), details.Blocks.SelectMany(block => block.Lines.Prepend(block.Title)));
        Assert.Null(details.Change.Snapshot);
        Assert.Empty(await rig.GetSnapshotNamesAsync("/nodes/pve1/qemu/100/snapshot"));
        AssertContainsAll(
            $"{await rig.ReadAsync("list_guest_changes", new { guest = Web })}",
            "Raise the upload limit",
            $"Wrote {Site}"
        );
        await rig.AssertRefusedAsync(ChangeTool, args, "has changed since it was opened");

        await rig.WaitForSuccessAsync(await rig.ApproveAsync(UndoTool, result.GetProperty("undo").GetProperty("args")));

        Assert.Equal(original, ReadFile(rig, Site));
        await rig.AssertRefusedAsync(UndoTool, new { guest = Web, change = details.Change.Id }, "already undone");
    }

    [Fact]
    public async Task The_editor_keeps_line_endings_and_secrets_and_the_newest_change_is_undone_by_default()
    {
        const string Path = "/usr/local/etc/app.ini";
        const string Original = "\uFEFF; größe\r\npassword = hunter2\r\nlimit = 1\r\n";
        await using var rig = await StartAsync();
        WriteFile(rig, Path, Original);
        await rig.AssertRefusedAsync(UndoTool, new { guest = Web }, "no change of files that can be undone");
        var opened = await rig.ReadAsync("open_guest_file", new { guest = Web, path = Path });
        var file = new
        {
            path = Path,
            content = $"{opened.GetProperty("text")}".Replace("= 1\n", "= 2\nmore = 3\n", StringComparison.Ordinal),
            version = opened.GetProperty("version"),
        };

        await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Edit",
                files = new[] { file },
            }
        );

        Assert.Equal("\uFEFF; größe\r\npassword = hunter2\r\nlimit = 2\r\nmore = 3\r\n", ReadFile(rig, Path));
        await rig.WaitForSuccessAsync(await rig.ApproveAsync(UndoTool, new { guest = Web }));
        Assert.Equal(Original, ReadFile(rig, Path));
    }

    [Fact]
    public async Task A_rollback_reverts_the_changes_since_its_snapshot_and_a_later_snapshot_brings_them_back()
    {
        await using var rig = await StartAsync();
        await AddFileAsync("first");
        await rig.RunAsync("create_snapshot", new { guest = Web, name = "early" }, confirmed: true);
        await AddFileAsync("second");
        await rig.RunAsync("create_snapshot", new { guest = Web, name = "late" }, confirmed: true);

        var (first, second) = await RollBackAsync("early");

        Assert.Null(ReadFile(rig, "/usr/local/etc/second.ini"));
        Assert.Equal((null, true), (first.RolledBackAt, first.CanUndo));
        Assert.Equal((GuestChangeState.RolledBack, false), (second.State, second.CanUndo));
        await rig.AssertRefusedAsync(UndoTool, new { guest = Web, change = second.Id }, "already reverted");

        (_, second) = await RollBackAsync("late");

        Assert.Equal((first.State, true), (second.State, second.CanUndo));

        async Task AddFileAsync(string title)
        {
            var path = $"/usr/local/etc/{title}.ini";
            WriteFile(rig, path, "limit = 1\n");
            await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));
            var files = new[] { Edit(path, "limit = 1", "limit = 2") };
            await RunAsync(
                rig,
                new
                {
                    guest = Web,
                    title,
                    files,
                }
            );
            await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));
        }

        async Task<(GuestChange First, GuestChange Second)> RollBackAsync(string name)
        {
            await rig.RunAsync("rollback_snapshot", new { guest = Web, name }, confirmed: true);
            await rig.Cluster.Server.Time.RunForAsync(TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(1));
            var changes = ParseChanges(await rig.Cluster.RequestAsync(GetHistoryPath(Web)));
            return (changes[1], changes[0]);
        }
    }

    [Fact]
    public async Task A_rollback_in_Proxmox_reverts_a_change()
    {
        const string Path = "/usr/local/etc/first.ini";
        await using var rig = await StartAsync();
        var time = rig.Cluster.Server.Time;
        using var worker = ActivatorUtilities.CreateInstance<ExternalRollbackWorker>(rig.Cluster.Server.Services);
        await worker.StartAsync(ToolRig.Cancellation);
        WriteFile(rig, Path, "limit = 1\n");
        await rig.RunAsync("create_snapshot", new { guest = Web, name = "early" }, confirmed: true);
        await time.RunForAsync(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));
        var files = new[] { Edit(Path, "limit = 1", "limit = 2") };
        await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Raise the limit",
                files,
            }
        );
        await time.RunForAsync(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));

        rig.Cluster.Simulators[0]
            .Cluster.Read(cluster => cluster.Snapshots.Rollback(cluster.Guests[Web], "early", "alice@pve"));

        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while (Assert.Single(ParseChanges(await rig.Cluster.RequestAsync(GetHistoryPath(Web)))).CanUndo)
        {
            timeout.Token.ThrowIfCancellationRequested();
            await rig.TickAsync();
        }

        var change = Assert.Single(ParseChanges(await rig.Cluster.RequestAsync(GetHistoryPath(Web))));
        Assert.Equal(GuestChangeState.RolledBack, change.State);
        await worker.StopAsync(ToolRig.Cancellation);
    }

    [Fact]
    public async Task A_restore_over_the_guest_reverts_only_the_changes_after_the_backup()
    {
        const string Path = "/usr/local/etc/first.ini";
        await using var rig = await StartAsync();
        var time = rig.Cluster.Server.Time;
        using var worker = ActivatorUtilities.CreateInstance<ExternalRollbackWorker>(rig.Cluster.Server.Services);
        await worker.StartAsync(ToolRig.Cancellation);
        WriteFile(rig, Path, "limit = 1\n");
        await ChangeAsync("limit = 1", "limit = 2");
        await rig.RunAsync("backup_guest", new { guest = Web, storage = "nfs" }, confirmed: true);
        await ChangeAsync("limit = 2", "limit = 3");
        await rig.RunAsync("stop_vm", new { guest = Web }, confirmed: true);
        await time.RunForAsync(TimeSpan.FromSeconds(30), TimeSpan.FromSeconds(1));

        rig.Cluster.Simulators[0]
            .Cluster.Read(cluster =>
            {
                var guest = cluster.Guests[Web];
                var volumes = cluster.GetStorageOn(guest.Node, "nfs").GetVolumesOn(guest.Node);
                var backup = volumes.Where(v => v.Content == "backup" && v.VmId == Web).MaxBy(v => v.Created)!;
                return cluster.Backups.Restore(guest.Node, guest.Kind, Web, backup.VolId, "alice@pve", force: true);
            });

        using var timeout = new CancellationTokenSource(TestTimeout.Hang);
        while ((await ListStatesAsync()).All(state => state is not GuestChangeState.RolledBack))
        {
            timeout.Token.ThrowIfCancellationRequested();
            await rig.TickAsync();
        }

        var changes = ParseChanges(await rig.Cluster.RequestAsync(GetHistoryPath(Web)));
        Assert.Equal((GuestChangeState.RolledBack, false), (changes[0].State, changes[0].CanUndo));
        Assert.NotEqual(GuestChangeState.RolledBack, changes[1].State);
        await worker.StopAsync(ToolRig.Cancellation);

        async Task ChangeAsync(string before, string after)
        {
            await time.RunForAsync(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));
            await RunAsync(
                rig,
                new
                {
                    guest = Web,
                    title = "Raise the limit",
                    files = new[] { Edit(Path, before, after) },
                }
            );
            await time.RunForAsync(TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(1));
        }

        async Task<IEnumerable<GuestChangeState>> ListStatesAsync() =>
            ParseChanges(await rig.Cluster.RequestAsync(GetHistoryPath(Web))).Select(change => change.State);
    }

    [Fact]
    public async Task A_failed_check_quotes_the_output_of_the_script()
    {
        await using var rig = await StartAsync();
        var checks = new[] { Check("command", "false") };

        await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Install",
                script = "echo no space left",
                checks,
            }
        );

        AssertEnded(await rig.GetLatestChangeAsync(Web), GuestChangeState.Failed, "Check failed", "no space left");
    }

    [Theory]
    [InlineData("docker compose up -d", true)]
    [InlineData("docker compose restart", false)]
    public async Task Only_a_new_container_verifies_a_change_to_a_Compose_file(string reload, bool isVerified)
    {
        await using var rig = await StartAsync();
        var files = new[] { new { path = "/opt/wiki/compose.yaml", content = "services: {}\n" } };
        var checks = new[] { Check("container", "wiki") };

        await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Update",
                files,
                reload,
                checks,
            }
        );

        AssertEnded(
            await rig.GetLatestChangeAsync(Web),
            isVerified ? GuestChangeState.Verified : GuestChangeState.NotVerified,
            isVerified ? "1 check passed" : "No checked container was recreated"
        );
    }

    [Theory]
    [InlineData("nginx -t && systemctl reload nginx", "unit", "nginx", "The reload command failed. Output:")]
    [InlineData("systemctl restart nginx", "port", "80", "Check failed: port 80 is not open (no connection).")]
    [InlineData("systemctl restart nginx", "unit", "nginx", "Check failed: nginx is not active (status: failed).")]
    [InlineData("systemctl restart nginx", "command", "true", "The service nginx")]
    public async Task A_failure_restores_the_files(string reload, string kind, string value, string reason)
    {
        await using var rig = await StartAsync();
        var original = ReadFile(rig, Site);

        var outcome = await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Break",
                files = new[] { Edit(Site, "    }\n", "") },
                reload,
                checks = new[] { Check(kind, value) },
            }
        );

        AssertEnded(await rig.GetLatestChangeAsync(Web), GuestChangeState.Restored, reason);
        Assert.Equal(
            ("failed", "undone"),
            ($"{outcome.GetProperty("outcome")}", $"{outcome.GetProperty("summary").GetProperty("result")}")
        );
        Assert.Equal(original, ReadFile(rig, Site));
        Assert.Equal(0, await CountRollbacksAsync(rig, "pve1"));
    }

    [Fact]
    public async Task A_failed_change_that_was_kept_is_undone_from_the_history_unless_its_file_has_changed()
    {
        await using var rig = await StartAsync();
        var original = ReadFile(rig, Site);
        await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Break",
                files = new[] { Edit(Site, "    }\n", "") },
                reload = "nginx -t",
                restore_on_failure = false,
            }
        );
        var details = await rig.GetLatestChangeAsync(Web);
        AssertEnded(details, GuestChangeState.Failed, "The changed files were kept.");
        var (broken, undo) = (ReadFile(rig, Site)!, new { guest = Web, change = details.Change.Id });

        WriteFile(rig, Site, "# by hand\n");
        await rig.AssertRefusedAsync(UndoTool, undo, "changed in the meantime");
        await rig.AssertRefusedAsync(UndoTool, undo with { guest = 102 }, "no such change");
        WriteFile(rig, Site, broken);
        await rig.WaitForSuccessAsync(await rig.ApproveAsync(UndoTool, undo));

        Assert.Equal(original, ReadFile(rig, Site));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData(null)]
    [InlineData("true")]
    public async Task An_edit_by_hand_during_the_checks_is_kept_by_the_restore_and_by_the_undo(string? reload)
    {
        await using var rig = await StartAsync();
        var files = new[] { Edit(Site, "1m", "2m") };
        var checks = new[] { Check("command", "false") };
        var run = await rig.ApproveAsync(
            ChangeTool,
            new
            {
                guest = Web,
                title = "Raise",
                files,
                reload,
                checks,
            }
        );
        await AdvanceUntilAsync(rig, GetHistoryPath(Web), list =>
            ParseChanges(list).Exists(change => change.Stage is GuestChangeStage.Check)
        );
        var edited = $"{ReadFile(rig, Site)}# by hand\n";

        WriteFile(rig, Site, edited);
        await rig.WaitForRunAsync(run, ClockStep);

        AssertEnded(await rig.GetLatestChangeAsync(Web), GuestChangeState.Failed, "changed in the meantime");
        await rig.AssertRefusedAsync(UndoTool, new { guest = Web }, "changed in the meantime");
        Assert.Equal(edited, ReadFile(rig, Site));
    }

    [Theory]
    [Trait(TestLevel.Name, TestLevel.Full)]
    [InlineData("new\n")]
    [InlineData("old\n")]
    public async Task An_existing_file_gets_its_mode_and_owner_until_the_undo(string content)
    {
        const string Path = "/etc/c.conf";
        await using var rig = await StartAsync();
        WriteFile(rig, Path, "old\n");
        var files = new[]
        {
            new
            {
                path = Path,
                content,
                mode = "600",
                owner = "www:www",
            },
        };
        var args = new
        {
            guest = Web,
            title = "Restrict",
            files,
        };

        var plan = (await rig.PreviewAsync(ChangeTool, args)).Answer.GetProperty("plan");
        await RunAsync(rig, args);

        Assert.Equal($"Edit {Path} (mode 600, owner www:www)", plan.ListBlockLines().First());
        Assert.Equal((content, "600", "www:www"), Describe());
        await rig.AssertRefusedAsync(ChangeTool, args, "already have this content");
        await rig.WaitForSuccessAsync(await rig.ApproveAsync(UndoTool, new { guest = Web }));
        Assert.Equal(("old\n", "644", "root:root"), Describe());

        (string, string, string) Describe()
        {
            var file = rig.FindFile(Web, Path)!;
            return (file.Text, file.Mode, file.Owner);
        }
    }

    [Fact]
    public async Task A_file_that_changes_before_the_approval_needs_a_new_one()
    {
        await using var rig = await StartAsync();
        WriteFile(rig, "/etc/app.conf", "password = first-secret\nlimit = 1\n");
        var args = new
        {
            guest = Web,
            title = "Raise",
            files = new[] { Edit("/etc/app.conf", "limit = 1", "limit = 2") },
        };
        var approval = (await rig.CallAsync(ChangeTool, args)).Answer.GetProperty("approval");

        WriteFile(rig, "/etc/app.conf", "password = other-secret\nlimit = 1\n");
        var (_, answer) = await rig.DecideAsync(approval, new { decision = "approve", keyword = HostRig.Keyword });

        Assert.Contains("The plan has changed", $"{answer}", StringComparison.Ordinal);
        Assert.DoesNotContain("-secret", $"{approval}{answer}", StringComparison.Ordinal);
        Assert.Equal("password = other-secret\nlimit = 1\n", ReadFile(rig, "/etc/app.conf"));
    }

    [Fact]
    public async Task A_generated_password_reaches_the_guest_and_is_viewed_once()
    {
        await using var rig = await StartAsync();
        await rig.Cluster.Server.AddAccountAsync("vera", AccountRole.Viewer, TestServer.Password);
        var viewer = (await rig.Cluster.Server.SignInAsync("vera")).Access;
        var files = new[]
        {
            new
            {
                path = "/opt/wiki/.env",
                content = "DB_PASSWORD={{generate:db}}\nURL=postgres://wiki:{{generate:db}}@db\n",
            },
        };

        var outcome = await RunAsync(
            rig,
            new
            {
                guest = Web,
                title = "Install the wiki",
                files,
                script = "echo using {{generate:db}}",
            }
        );

        var details = await rig.GetLatestChangeAsync(Web);
        AssertEnded(details, GuestChangeState.NotVerified, "no check");
        Assert.Equal(["db"], details.Change.Passwords);
        var path = $"{GetHistoryPath(Web)}/{details.Change.Id}";
        Assert.Equal(HttpStatusCode.Forbidden, (await rig.SendAsync("{}", viewer, $"{path}/passwords")).Status);
        Assert.Equal(HttpStatusCode.Forbidden, (await rig.SendAsync("", viewer, path, method: HttpMethod.Get)).Status);
        Assert.DoesNotContain(
            "/opt/wiki",
            $"{(await rig.SendAsync("", viewer, GetHistoryPath(Web), method: HttpMethod.Get)).Answer}",
            StringComparison.Ordinal
        );
        var password =
            $"{(await rig.SendAsync("{}", path: $"{path}/passwords")).Answer.GetProperty("items")[0].GetProperty("value")}";
        Assert.Equal($"DB_PASSWORD={password}\nURL=postgres://wiki:{password}@db\n", ReadFile(rig, "/opt/wiki/.env"));
        Assert.Equal(HttpStatusCode.NotFound, (await rig.SendAsync("{}", path: $"{path}/passwords")).Status);
        Assert.Contains("using [redacted]", details.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(
            password,
            $"{outcome}{await rig.Cluster.RequestAsync("/api/audit")}",
            StringComparison.Ordinal
        );

        var undo = outcome.GetProperty("result").GetProperty("undo").GetProperty("args");
        var plan = (await rig.PreviewAsync(UndoTool, undo)).Answer.GetProperty("plan");
        Assert.Equal(
            ["Delete /opt/wiki/.env", "-DB_PASSWORD=[redacted]", "-URL=postgres://wiki:[redacted]@db"],
            plan.ListBlockLines()
        );
        await rig.WaitForSuccessAsync(await rig.ApproveAsync(UndoTool, undo));
        Assert.Null(ReadFile(rig, "/opt/wiki/.env"));
    }

    [Fact]
    public async Task A_change_that_cannot_be_reviewed_or_would_expose_a_secret_is_refused()
    {
        await using var rig = await StartAsync();
        (object Args, string Reason)[] cases =
        [
            (Script(string.Concat(Enumerable.Repeat("true\n", 601))), "too long to review"),
            (Script("export DB_PASSWORD=hunter2hunter2"), "looks like a secret"),
            (Script("echo {{generate:db-admin}}"), "{{generate:NAME}}"),
            (Script("#!/usr/bin/python3\nprint(1)"), "sh or bash"),
            (Script("true\rreboot"), "control characters"),
            (Script("rm -rf /"), "BLACK"),
            (Files(new { path = "/opt/shop/.env", content = "A=1\n" }), "line 1 has redacted"),
            (Files(new { path = "/proc/sys/a", content = "1" }), "not on a disk"),
            (Files(new { path = "/etc", content = "1" }), "is a folder"),
            (Files(Edit("/etc/missing", "a", "b")), "does not exist"),
            (Files(Edit(Site, "1m", "1m")), "already have this content"),
        ];

        foreach (var (args, reason) in cases)
        {
            var (status, answer) = await rig.CallAsync(ChangeTool, args);
            Assert.True(
                status >= HttpStatusCode.BadRequest && $"{answer}".Contains(reason, StringComparison.OrdinalIgnoreCase),
                $"{reason}: {answer}"
            );
        }

        var (_, schedule) = await rig.CallAsync(
            "create_schedule",
            new
            {
                tool = JobTestSupport.Tool,
                args = JobTestSupport.Job((ChangeTool, Script("true"))),
                schedule = "every day at 3:00",
            }
        );
        Assert.True($"{schedule}".Contains("cannot be scheduled", StringComparison.Ordinal), $"{schedule}");

        static object Script(string script) =>
            new
            {
                guest = Web,
                title = "Test",
                script,
            };
        static object Files(params object[] files) =>
            new
            {
                guest = Web,
                title = "Test",
                files,
            };
    }

    [Fact]
    public async Task A_job_shows_the_arguments_of_a_second_change_and_undoes_both()
    {
        await using var rig = await StartAsync();
        var original = ReadFile(rig, Site)!;
        var job = JobTestSupport.Job((ChangeTool, Raise("1m", "2m")), (ChangeTool, Raise("2m", "3m")));

        var steps = (await rig.PlanJobAsync(job)).GetProperty("steps");
        var outcome = await rig.CompleteJobAsync(job);

        Assert.Equal([$"Edit {Site}", "@ Replace", "-2m", "+3m"], steps[1].ListBlockLines());
        Assert.Equal(original.Replace("1m", "3m", StringComparison.Ordinal), ReadFile(rig, Site));
        var report = await rig.GetReportAsync(outcome);
        Assert.Equal("http://10.0.0.100/", $"{report.GetProperty("address")}");
        await rig.CompleteJobAsync(report.GetProperty("undo").GetProperty("args"));
        Assert.Equal(original, ReadFile(rig, Site));

        static object Raise(string old, string text) =>
            new
            {
                guest = Web,
                title = "Raise",
                files = new[] { Edit(Site, old, text) },
                checks = new[] { Check("url", "http://localhost/") },
            };
    }

    [Theory]
    [InlineData(GuestChangeStage.Prepare, GuestChangeState.Unchanged, false)]
    [InlineData(GuestChangeStage.Check, GuestChangeState.Interrupted, true)]
    public async Task After_a_restart_the_change_is_only_reported(
        GuestChangeStage stage,
        GuestChangeState state,
        bool isWritten
    )
    {
        await using var rig = await StartAsync();
        var original = ReadFile(rig, Site);
        await rig.ApproveAsync(
            ChangeTool,
            new
            {
                guest = Web,
                title = "Break",
                files = new[] { Edit(Site, "    }\n", "") },
                checks = new[] { Check("unit", "nginx") },
            }
        );
        await AdvanceUntilAsync(rig, GetHistoryPath(Web), list =>
            ParseChanges(list).Exists(change => change.Stage == stage)
        );

        await rig.Cluster.RestartAsync();
        await rig.AdvanceOneMinuteAsync();

        await AdvanceUntilAsync(rig, GetHistoryPath(Web), list => ParseChanges(list)[0].EndedAt is not null);
        var details = await rig.GetLatestChangeAsync(Web);
        AssertEnded(details, state, "interrupted");
        Assert.Equal((isWritten, isWritten), (ReadFile(rig, Site) != original, details.Change.CanUndo));
    }

    private static async Task<JsonElement> RunAsync(ToolRig rig, object args) =>
        await rig.WaitForRunAsync(await rig.ApproveAsync(ChangeTool, args), ClockStep);

    private static string? ReadFile(ToolRig rig, string path) => rig.FindFile(Web, path)?.Text;

    private static void WriteFile(ToolRig rig, string path, string text) => rig.WriteFile(Web, path, text);
}
