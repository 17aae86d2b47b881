using System.Text.Json;
using Jarvis.Integrations.Cameras;
using Jarvis.Safety;
using ModelContextProtocol.Protocol;
using Tool = Jarvis.Safety.Tool;

namespace Jarvis.Server.Mcp;

/// <summary>Creates the result of an outcome with its camera image, and taints the client with what it reads.</summary>
internal sealed class McpResultFactory(KeyTurns turns, CameraImageStore images)
{
    /// <summary>Creates the result and ends the turn, which began with this number of taint sources.</summary>
    public async Task<CallToolResult> CreateAsync(
        McpRequestContext call,
        Tool? tool,
        ToolOutcome outcome,
        Turn turn,
        int initialTaintCount,
        CancellationToken cancellationToken
    )
    {
        var (image, withheld) = outcome is ToolOutcome.Completed { Output: { IsJson: true } output }
            ? await images.GetForToolResultAsync(JsonElement.Parse(output.Text), cancellationToken)
            : default;
        // An image is untrusted: someone could hold written instructions in front of the camera.
        if (image is not null)
        {
            turn.Mark(tool?.Name ?? "a camera image");
        }

        if (McpResults.HasUntrustedPlan(outcome, tool))
        {
            turn.Mark($"the plan of {tool?.Name}");
        }

        turns.End(call.Client!.Key, turn, initialTaintCount, tool, outcome);
        var result = McpResults.Create(outcome, tool, turn, call.BaseUrl);
        if (image is not null)
        {
            result.Content.Add(ImageContentBlock.FromBytes(image, "image/jpeg"));
        }

        if (withheld is not null)
        {
            result.Content.Add(new TextContentBlock { Text = withheld });
        }

        return result;
    }
}
