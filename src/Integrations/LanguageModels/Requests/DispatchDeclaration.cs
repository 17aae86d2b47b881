using System.Text.Json;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>
/// A declared tool through which a model calls undeclared ones. Models often skip the indirection and call such a tool by its
/// own name, which is accepted too.
/// </summary>
internal sealed class DispatchDeclaration(
    string name,
    string description,
    JsonElement schema,
    Func<string, bool> reaches
) : AIFunctionDeclaration
{
    public override string Name => name;

    public override string Description => description;

    public override JsonElement JsonSchema => schema;

    /// <summary>Whether a model that was sent these declarations may call the tool.</summary>
    /// <param name="declared">The tools of the request.</param>
    /// <param name="toolName">The name exactly as the model wrote it, before any character is replaced.</param>
    public static bool IsCallable(IEnumerable<AITool> declared, string toolName) =>
        declared.Any(tool =>
            tool.Name == toolName || tool is DispatchDeclaration dispatch && dispatch.Reaches(toolName)
        );

    private bool Reaches(string toolName) => reaches(toolName);
}
