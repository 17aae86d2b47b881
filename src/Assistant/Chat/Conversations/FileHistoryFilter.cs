using System.Text.Json;
using Jarvis.Integrations.LanguageModels;
using Jarvis.Safety;
using Microsoft.Extensions.AI;

namespace Jarvis.Assistant.Chat;

/// <summary>
/// Keeps the file content in a conversation from a hosted model that has no consent, such as after a fallback or a switch.
/// Any message after the first read can quote the file, so all are withheld, except the user's own and those that are marked
/// as written without it.
/// </summary>
internal sealed class FileHistoryFilter(SafetyKernel kernel, ToolCallResolver callResolver)
{
    public const string Placeholder =
        "(Withheld: this can quote files, and the user has not agreed to send files to this model. "
        + "To see a file, read it again, which asks the user.)";

    private const string FilesKey = "may_quote_files";

    /// <summary>Records whether a message can quote files.</summary>
    public static void Mark(ChatMessage message, bool mayQuoteFiles)
    {
        message.AdditionalProperties ??= [];
        message.AdditionalProperties[FilesKey] = mayQuoteFiles;
    }

    public bool LacksConsent(ProviderCandidate? provider, string conversation) =>
        provider?.FileRecipient is { } recipient && !kernel.FileConsents.Allows(recipient, conversation);

    /// <summary>Whether the result of a call, as a provider wrote it, can contain file content.</summary>
    public bool MayReturnFiles(FunctionCallContent written)
    {
        var call = callResolver.Resolve(written);
        return kernel.FileConsents.MayReturnFiles(call.Name, AgentLoop.GetDisplayArguments(call));
    }

    /// <summary>Whether the lines that the history has dropped or summarized had file content.</summary>
    public bool HasEarlierFiles(ConversationHistory stored) =>
        stored.EarlierCalls.Any(call =>
            call.Status is not (ToolStatus.Refused or ToolStatus.AwaitingApproval)
            && kernel.FileConsents.MayReturnFiles(call.Name, call.Args)
        );

    /// <summary>Returns the history with a placeholder for each message that can quote files. Other messages are the same objects.</summary>
    public List<ChatMessage> Withhold(IEnumerable<ChatMessage> history, bool hasEarlierFiles)
    {
        List<ChatMessage> result = [];
        var followsFiles = hasEarlierFiles;
        var isAnswerWithheld = hasEarlierFiles;
        foreach (var message in history)
        {
            var hasRead = followsFiles;
            followsFiles = followsFiles || message.Contents.OfType<FunctionCallContent>().Any(MayReturnFiles);
            bool isWithheld;
            if (message.Role == ChatRole.User)
            {
                // The server's notice about an action repeats the words of the answer that requested it.
                isWithheld = ChatAnnouncer.IsNotice(message) && (ReadMark(message) ?? isAnswerWithheld);
            }
            else
            {
                isWithheld = isAnswerWithheld = ReadMark(message) ?? hasRead;
            }

            followsFiles |= isWithheld;
            result.Add(isWithheld ? CreatePlaceholder(message) : message);
        }

        return result;
    }

    /// <summary>Whether a summary of these messages, and of the lines before them, can quote files.</summary>
    public bool MayQuoteFiles(IReadOnlyList<ChatMessage> messages, bool hasEarlierFiles) =>
        hasEarlierFiles || !Withhold(messages, hasEarlierFiles).SequenceEqual(messages);

    private static bool? ReadMark(ChatMessage message) =>
        message.AdditionalProperties?.GetValueOrDefault(FilesKey) switch
        {
            bool value => value,
            JsonElement stored => stored.ValueKind is not JsonValueKind.False,
            _ => null,
        };

    /// <summary>Keeps the calls and their IDs, because providers reject a call without a result.</summary>
    private static ChatMessage CreatePlaceholder(ChatMessage message)
    {
        if (message.Role == ChatRole.User)
        {
            return ChatAnnouncer.CreateNotice(Placeholder);
        }

        List<AIContent> contents =
        [
            .. message
                .Contents.OfType<FunctionCallContent>()
                .Select(call => RawArguments.CreateCall(call.CallId, call.Name, "{}")),
            .. message
                .Contents.OfType<FunctionResultContent>()
                .Select(result => new FunctionResultContent(result.CallId, Placeholder)),
        ];
        return contents.Count == 0 ? new(message.Role, Placeholder) : new(message.Role, contents);
    }
}
