using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace Jarvis.Integrations.LanguageModels;

/// <summary>Records the success or failure of each request in the provider's health.</summary>
internal sealed class HealthClient(IChatClient inner, string provider, ProviderHealth health) : StreamingClient(inner)
{
    public override async IAsyncEnumerable<ChatResponseUpdate> GetStreamingResponseAsync(
        IEnumerable<ChatMessage> messages,
        ChatOptions? options = null,
        [EnumeratorCancellation] CancellationToken cancellationToken = default
    )
    {
        await using var updates = base.GetStreamingResponseAsync(messages, options, cancellationToken)
            .GetAsyncEnumerator(cancellationToken);
        while (true)
        {
            try
            {
                if (!await updates.MoveNextAsync())
                {
                    break;
                }
            }
            catch (ProviderException e)
            {
                health.RecordFailure(e);
                throw;
            }

            yield return updates.Current;
        }

        health.RecordSuccess(provider);
    }
}
