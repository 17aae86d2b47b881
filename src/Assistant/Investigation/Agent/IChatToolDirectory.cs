using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Investigation;

/// <summary>How a model finds and calls the chat's tools. Each filter selects the tools that the model is told about.</summary>
internal interface IChatToolDirectory
{
    /// <summary>Whether the chat offers the tool to models.</summary>
    bool IsOffered(Tool tool);

    /// <summary>Declares the most common tools, and the tools that find and call the others.</summary>
    IReadOnlyList<AITool> Declare(Func<Tool, bool> filter);

    /// <summary>Translates an indirect call into the call of the tool that it names.</summary>
    FunctionCallContent Resolve(FunctionCallContent call);

    /// <summary>Answers a search for tools or in the manual. Returns null for any other call.</summary>
    string? Search(FunctionCallContent call, Caller caller, Func<Tool, bool> filter);
}
