using Jarvis.Platform.Core;

namespace Jarvis.Integrations.LanguageModels;

internal sealed class ModelReferenceLookup(ProviderList providers) : IReferenceLookup
{
    public IReadOnlyList<ReferenceKind> Kinds => [ReferenceKind.Model];

    public async Task<bool> IsMissingAsync(ReferenceTarget target, CancellationToken cancellationToken) =>
        !(await providers.GetAllAsync(cancellationToken)).Any(p => target.IsSame(new(ReferenceKind.Model, p.Name)));
}
