using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Assistant.Chat;

/// <summary>Completes the intent of a message that no model answers.</summary>
internal sealed class BuiltInIntentResolver(
    ChatMessageInterpreter interpreter,
    CapabilityMatcher matcher,
    PurposeMatcher purposes,
    GuestUpdateOfferCheck updateOffers
)
{
    [Limit("Guests or apps that the built-in assistant offers for one description")]
    private const int MaxChoices = 4;

    public async Task<Intent> ResolveAsync(
        ParsedMessage message,
        Caller.Model caller,
        CancellationToken cancellationToken
    )
    {
        var intent = Match(message, caller);
        var isUnderstood =
            intent is Intent.ToolCalls { IsExact: true, IgnoredWords: null } or { BypassesModel: true }
            || Retraction.Find(message.Utterance) is not null;
        var meanings = isUnderstood ? [] : await purposes.FindAsync(message.Utterance, cancellationToken);
        if (meanings is [var meaning])
        {
            var named = message with { Utterance = message.Utterance.WithText(meaning.Message) };
            intent = Match(await interpreter.ParseRequestAsync(named, caller, cancellationToken), caller);
            // The name is a guess, so a change is only proposed.
            intent = (intent is Intent.ToolCalls calls ? calls with { IsExact = false } : intent) with
            {
                Notice = $"I assume that “{meaning.Phrase}” means {meaning.Label}.",
            };
        }
        else if (meanings.Count > 1)
        {
            var shown = meanings.Take(MaxChoices).ToList();
            var labels = DisplayFormat.List(shown.Select(match => match.Label));
            intent = new Intent.Suggestion($"“{shown[0].Phrase}” fits {labels}. Which one do you mean?")
            {
                Choices = [.. shown.Select(match => new ChatChoice(match.Message, null, null))],
            };
        }

        return await updateOffers.ApplyAsync(intent, cancellationToken);
    }

    private Intent Match(ParsedMessage message, Caller caller) =>
        matcher.Resolve(message with { Intent = GuestUpdateOffer.Resolve(message.Utterance, message.Intent) }, caller);
}
