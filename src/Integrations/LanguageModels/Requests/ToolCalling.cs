using System.Text.Json;
using Jarvis.Platform.Core;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Declares tools to a model, and repairs the calls that it returns.</summary>
internal static class ToolCalling
{
    /// <summary>Declares a tool with its published schema.</summary>
    public static AIFunctionDeclaration Declare(Tool tool) => Declare(tool, PublishedSchema.Create(tool.Schema));

    public static AIFunctionDeclaration Declare(Tool tool, JsonElement schema) =>
        AIFunctionFactory.CreateDeclaration(
            tool.Name,
            $"[{tool.Tier.ToString().ToUpperInvariant()}] {tool.Description}",
            schema
        );

    /// <summary>Copies a call whose id the model has already used.</summary>
    public static FunctionCallContent WithNewId(FunctionCallContent call) =>
        new($"call_{Guid.NewGuid():N}"[..24], call.Name, call.Arguments)
        {
            AdditionalProperties = call.AdditionalProperties,
        };
}
