using System.Text.Json;
using System.Text.Json.Serialization;
using Jarvis.Maintenance.GuestChanges;
using Jarvis.Monitoring.Problems;
using Jarvis.Platform.Events;

namespace Jarvis.Server.Showcase;

[JsonConverter(typeof(CamelCaseEnumConverter<SceneState>))]
public enum SceneState
{
    /// <summary>Jarvis is at work.</summary>
    Playing,

    /// <summary>The next step is the user's.</summary>
    Waiting,
    Done,

    /// <summary>The scene took another course, and cannot reach its end.</summary>
    Stopped,
}

/// <summary>How far a scene has got, as the product's own records show it.</summary>
/// <param name="State">Who acts next.</param>
/// <param name="Stage">The index of the current stage. After the last one, the number of stages.</param>
/// <param name="Message">What is happening, or the result. May contain untrusted text.</param>
public sealed record SceneProgress(SceneState State, int Stage, string Message)
{
    /// <summary>The indexes of the stages that have not run, although the scene may be past them.</summary>
    public IReadOnlyList<int> Skipped { get; init; } = [];

    /// <summary>The dashboard page that shows more.</summary>
    public SceneLink? Link { get; init; }

    /// <summary>A call for the user to review and run.</summary>
    public SceneCall? Call { get; init; }

    /// <summary>The incident whose fix awaits the user's approval.</summary>
    public string? IncidentToReview { get; init; }

    /// <summary>Whether the user should now end the power cut.</summary>
    public bool CanRestorePower { get; init; }
}

public sealed record SceneLink(string Label, string Path);

public sealed record SceneCall(string Label, ProposedCall Call);

/// <summary>A scene of the demo. <c>Progress</c> is null until it is started.</summary>
public sealed record SceneView(
    string Id,
    string Title,
    string Summary,
    IReadOnlyList<string> Stages,
    SceneProgress? Progress
);

/// <summary>The scenes. There are none unless a demo is running with <c>Demo:Showcase</c>.</summary>
public sealed record SceneList(IReadOnlyList<SceneView> Items);

[JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
[JsonSerializable(typeof(SceneList))]
[JsonSerializable(typeof(FileChange))]
[JsonSerializable(typeof(GuestCheck))]
internal sealed partial class ShowcaseJson : JsonSerializerContext;
