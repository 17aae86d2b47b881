using System.Numerics;
using System.Numerics.Tensors;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Jarvis.Server.Assistant.Memory;

/// <summary>
/// Matrix multiplication, which dominates the encoder's run time and which <see cref="TensorPrimitives"/> does not
/// provide.
/// </summary>
internal static class MatrixProduct
{
    /// <summary>Adds the product of <paramref name="x"/> and the matrix to <paramref name="sums"/>.</summary>
    /// <param name="x">
    /// The input rows. Only the first N elements of each row are used, where N is the row count of the matrix.
    /// </param>
    /// <param name="stride">The distance between the starts of two rows of <paramref name="x"/>.</param>
    /// <param name="matrix">The matrix in row-major order.</param>
    /// <param name="columns">The column count of the matrix and the sums. Must be a multiple of 64.</param>
    /// <param name="sums">The accumulators in row-major order.</param>
    public static void Add(ReadOnlySpan<float> x, int stride, ReadOnlySpan<float> matrix, int columns, Span<float> sums)
    {
        var depth = matrix.Length / columns;
        var rowCount = sums.Length / columns;
        var rowIndex = 0;
        for (; rowIndex + 3 <= rowCount; rowIndex += 3)
        {
            AddThreeRows(
                x.Slice(rowIndex * stride, depth),
                x.Slice((rowIndex + 1) * stride, depth),
                x.Slice((rowIndex + 2) * stride, depth),
                MemoryMarshal.Cast<float, Vector<float>>(matrix),
                MemoryMarshal.Cast<float, Vector<float>>(sums.Slice(rowIndex * columns, 3 * columns))
            );
        }

        for (; rowIndex < rowCount; rowIndex++)
        {
            var sum = sums.Slice(rowIndex * columns, columns);
            for (var i = 0; i < depth; i++)
            {
                TensorPrimitives.MultiplyAddEstimate(
                    matrix.Slice(i * columns, columns),
                    x[rowIndex * stride + i],
                    sum,
                    sum
                );
            }
        }
    }

    // Keeps twelve accumulators in registers, and loads each matrix element once for three input rows.
    // Code with Vector<T> is not compiled ahead of time, and would run unoptimized for the first searches.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private static void AddThreeRows(
        ReadOnlySpan<float> a,
        ReadOnlySpan<float> b,
        ReadOnlySpan<float> c,
        ReadOnlySpan<Vector<float>> matrix,
        Span<Vector<float>> sums
    )
    {
        var width = sums.Length / 3;
        for (var column = 0; column < width; column += 4)
        {
            var sumsA = sums.Slice(column, 4);
            var sumsB = sums.Slice(width + column, 4);
            var sumsC = sums.Slice(2 * width + column, 4);
            Vector<float> a0 = sumsA[0],
                a1 = sumsA[1],
                a2 = sumsA[2],
                a3 = sumsA[3],
                b0 = sumsB[0],
                b1 = sumsB[1],
                b2 = sumsB[2],
                b3 = sumsB[3],
                c0 = sumsC[0],
                c1 = sumsC[1],
                c2 = sumsC[2],
                c3 = sumsC[3];
            for (int i = 0, offset = column; i < a.Length; i++, offset += width)
            {
                Vector<float> factorA = new(a[i]),
                    factorB = new(b[i]),
                    factorC = new(c[i]);
                var row = matrix.Slice(offset, 4);
                MultiplyAdd(row[0], factorA, factorB, factorC, ref a0, ref b0, ref c0);
                MultiplyAdd(row[1], factorA, factorB, factorC, ref a1, ref b1, ref c1);
                MultiplyAdd(row[2], factorA, factorB, factorC, ref a2, ref b2, ref c2);
                MultiplyAdd(row[3], factorA, factorB, factorC, ref a3, ref b3, ref c3);
            }

            (
                sumsA[0],
                sumsA[1],
                sumsA[2],
                sumsA[3],
                sumsB[0],
                sumsB[1],
                sumsB[2],
                sumsB[3],
                sumsC[0],
                sumsC[1],
                sumsC[2],
                sumsC[3]
            ) = (a0, a1, a2, a3, b0, b1, b2, b3, c0, c1, c2, c3);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void MultiplyAdd(
        Vector<float> weights,
        Vector<float> factorA,
        Vector<float> factorB,
        Vector<float> factorC,
        ref Vector<float> a,
        ref Vector<float> b,
        ref Vector<float> c
    )
    {
        a = Vector.MultiplyAddEstimate(weights, factorA, a);
        b = Vector.MultiplyAddEstimate(weights, factorB, b);
        c = Vector.MultiplyAddEstimate(weights, factorC, c);
    }
}
