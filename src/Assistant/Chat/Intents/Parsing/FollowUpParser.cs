namespace Jarvis.Assistant.Chat;

/// <summary>A short reply written out as a whole request. Only an explicit one may run an action without an offer.</summary>
internal sealed record FollowUp(string Text, bool IsExplicit);

/// <summary>Repeats the previous change for another name, or completes it with the name that was missing.</summary>
internal static class FollowUpParser
{
    public const string Placeholder = "{name}";

    /// <summary>Stores the request with a placeholder for its subject, or for the name that it lacks.</summary>
    public static Intent AddTemplate(Intent intent, Utterance message, IReadOnlyList<Token> tokens)
    {
        var template = intent switch
        {
            Intent.ToolCalls calls => CreateTemplate(calls, message, tokens),
            { ExtraFacets: [_, "action.offer", _], Subject: null } => $"{Token.Join(tokens)} {Placeholder}",
            { ExtraFacets: [_, _, "request.migrate"] } => $"{Token.Join(tokens)} to {Placeholder}",
            _ => null,
        };
        return intent with { Template = template };
    }

    /// <summary>Null unless the message consists of names and of words such as "same for".</summary>
    public static FollowUp? Expand(Utterance message, DialogueContext context, bool isCorrection)
    {
        var template = context.IncompleteTemplate ?? context.Previous?.Template;
        if (template is null || ReferenceResolver.Resolve(message, context) is not { Count: > 0 } mentions)
        {
            return null;
        }

        var lexicon = message.Lexicon;
        var tokens = Token.Split(message, mentions);
        var words = lexicon.Mark(tokens, "follow-up", "follow-up.explicit");
        var names = tokens.Where(t => t.Name is not null).Select(t => t.Text).ToList();
        if (words.Count + names.Count < tokens.Count || names.Count == 0 && message.Tokenized.IndexOf("the other") < 0)
        {
            return null;
        }

        var isExplicit =
            context.IncompleteTemplate is not null && !message.Tokenized.IsFollowUp
            || lexicon.Matches("follow-up.explicit", tokens);
        if (!isExplicit && !isCorrection && !message.Tokenized.IsFollowUp)
        {
            return null;
        }

        var subject = names.Count > 0 ? string.Join(" and ", names) : mentions[0].Called;
        return new(
            template.Replace(Placeholder, subject, StringComparison.Ordinal),
            isExplicit && !isCorrection && !message.Tokenized.HasQuestionMark
        );
    }

    private static string? CreateTemplate(Intent.ToolCalls calls, Utterance message, IReadOnlyList<Token> tokens)
    {
        var target = calls.Target ?? (message.NamedResources is [var only] ? only : null);
        if (target is null || calls.OtherTargets.Count > 0 || calls.Template is not null)
        {
            return null;
        }

        var subject = tokens.FirstOrDefault(t => t.Name?.Called == target.Called)
            ?? tokens.FirstOrDefault(t => t.Text is "it" or "its");
        return subject is null
            ? null
            : message.WithTokens(tokens.Select(t => t == subject ? t with { Text = Placeholder } : t)).Tokenized.Text;
    }
}
