using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Platform.Core;
using Jarvis.Platform.Demo;
using Jarvis.Safety;

namespace Jarvis.Server.Showcase;

/// <summary>Suggests an edit of a guest's file that has a typo, so that its check fails.</summary>
internal sealed class BadEditScene(DemoSimulator demo, SafetyKernel kernel, GuestChangeStore changes, TimeProvider time)
    : Scene
{
    private const string ChangeTitle = "Raise the upload limit";

    /// <summary>The shortest time that the tool allows.</summary>
    private const int CheckTimeoutSeconds = 20;

    public override string Id => "edit";

    public override string Title => "Break a config";

    public override string Summary => "A check fails, and Jarvis undoes the edit.";

    public override IReadOnlyList<string> Stages => ["Approve", "Snapshot", "Edit file", "Check service", "Undo"];

    public override bool RunsAction => true;

    public override Task<SceneRun> StartAsync(
        LiveCluster cluster,
        SceneTargets targets,
        CancellationToken cancellationToken
    )
    {
        var edit = targets.Edit;
        var guest = PickGuest(cluster, [edit.Vmid]);
        var startedAt = time.GetUtcNow();
        var restore = demo.SaveGuest(guest.Vmid);
        return Task.FromResult(
            new SceneRun(
                async (caller, token) =>
                {
                    // A change has no record until its snapshot exists.
                    var isStarting = kernel.Invoker.Running(caller).Any(run => run.Tool is GuestChangeTools.ChangeTool);
                    var all = await changes.ListAsync(cluster, guest.Vmid, token);
                    if (all.FindLast(c => c.Title is ChangeTitle && c.StartedAt >= startedAt) is not { } change)
                    {
                        return isStarting ? new(SceneState.Playing, 1, "Creating a snapshot…") : Suggest(guest, edit);
                    }

                    return Describe(guest, edit, change) with
                    {
                        Link = new("View change", DashboardLinks.GuestChanges(cluster.Key, guest.Vmid)),
                    };
                },
                () =>
                {
                    restore();
                    return Task.CompletedTask;
                }
            )
        );
    }

    private static SceneProgress Suggest(GuestView guest, SceneEdit edit) =>
        new(SceneState.Waiting, 0, $"An edit in {guest.DisplayName} lacks a closing bracket. Approve it anyway.")
        {
            Call = CreateCall(
                "Review change",
                $"Change the upload limit in {guest.DisplayName}",
                GuestChangeTools.ChangeTool,
                new()
                {
                    ["guest"] = guest.Vmid,
                    ["title"] = ChangeTitle,
                    ["files"] = new JsonArray(
                        JsonSerializer.SerializeToNode(edit.File, ShowcaseJson.Default.FileChange)
                    ),
                    ["reload"] = edit.Reload,
                    ["checks"] = new JsonArray(
                        JsonSerializer.SerializeToNode(edit.Check, ShowcaseJson.Default.GuestCheck)
                    ),
                    ["check_timeout_s"] = CheckTimeoutSeconds,
                }
            ),
        };

    private SceneProgress Describe(GuestView guest, SceneEdit edit, GuestChange change)
    {
        var app = edit.Check.Value;
        var (stage, message) = change.Stage switch
        {
            GuestChangeStage.Check => (3, $"Restarted {app}. It has {CheckTimeoutSeconds} seconds to work again…"),
            GuestChangeStage.Restore => (4, "The check failed. Restoring the file…"),
            _ => (2, $"Writing {edit.File.Path}…"),
        };
        return change.State switch
        {
            GuestChangeState.Running => new(SceneState.Playing, stage, message),
            GuestChangeState.Restored => Finish(
                $"The check failed, so Jarvis undid the edit in {guest.DisplayName} and restarted {app}."
            ),
            _ => new(SceneState.Stopped, stage, change.Message),
        };
    }
}
