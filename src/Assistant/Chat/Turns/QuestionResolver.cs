using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Completes the parser's result before a model is chosen: with a clear read, or by an intent source.</summary>
internal sealed class QuestionResolver(
    AppMentionFinder apps,
    CapabilityMatcher matcher,
    IEnumerable<IIntentSource> intentSources
)
{
    /// <param name="parsed">The message and the parser's intent.</param>
    /// <param name="caller">The user.</param>
    /// <param name="isRetraction">Whether the message takes a request back, which no intent source may turn into a change.</param>
    /// <param name="cancellationToken">Cancels the lookup of apps.</param>
    public async Task<ParsedMessage> ResolveAsync(
        ParsedMessage parsed,
        Caller caller,
        bool isRetraction,
        CancellationToken cancellationToken
    )
    {
        var (message, _, context, _) = parsed;
        var withApp = parsed with { App = await apps.FindAsync(message, parsed.Intent, context, cancellationToken) };
        var intent = matcher.ResolveRead(withApp, caller);
        foreach (var source in isRetraction || intent.BypassesModel ? [] : intentSources)
        {
            intent = await source.ResolveAsync(message, intent, context, cancellationToken) ?? intent;
        }

        return withApp with
        {
            Intent = intent with { ModelHint = intent.ModelHint ?? withApp.App?.ModelHint },
        };
    }
}
